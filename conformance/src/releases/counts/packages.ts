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
  return {
    broker: await loadPackage(checkout, "broker/src"),
    client: await loadPackage(checkout, "client/src"),
    kafkajs: await loadPackage(checkout, "kafkajs/src"),
    listener: await loadPackage(checkout, "listener/src"),
    simulated: await loadPackage(checkout, "runtime/src/simulated"),
    streams: await loadPackage(checkout, "streams/src"),
  };
}

/** Imports one entry point from the sources of a checkout. */
export function loadPackage<Exports>(checkout: string, directory: string): Promise<Exports> {
  return import(path.join(checkout, "packages", directory, "index.ts"));
}
