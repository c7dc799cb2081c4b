import * as path from "node:path";
import type * as Broker from "@naru/broker";
import type * as Client from "@naru/client";
import type * as KafkaJs from "@naru/kafkajs";
import type * as Listener from "@naru/listener";
import type * as Simulated from "@naru/runtime/simulated";
import type * as Streams from "@naru/streams";

/** The packages of a release or of the working tree. */
export interface Packages {
  readonly broker: typeof Broker;
  readonly client: typeof Client;
  readonly kafkajs: typeof KafkaJs;
  readonly listener: typeof Listener;
  readonly simulated: typeof Simulated;
  readonly streams: typeof Streams;
}

/** Imports the packages from the sources of a checkout. */
export async function loadPackages(checkout: string): Promise<Packages> {
  const load = <Exports>(directory: string): Promise<Exports> =>
    import(path.join(checkout, "packages", directory, "index.ts"));

  return {
    broker: await load("broker/src"),
    client: await load("client/src"),
    kafkajs: await load("kafkajs/src"),
    listener: await load("listener/src"),
    simulated: await load("runtime/src/simulated"),
    streams: await load("streams/src"),
  };
}
