import type { Runtime } from "@naru/runtime";
import type { Machine } from "./machine.ts";
import { RealWorld } from "./real-world.ts";

/** The machine of an application: `new Kafka({ bootstrapServers, runtime: machine.runtime })`. */
export interface ClientMachine {
  readonly runtime: Runtime;
  /**
   * As `kill -9`: its connections are cut, it neither commits nor leaves its group, and its pending
   * promises never settle. Do not close its clients afterwards.
   */
  kill(): void;
}

/** A machine for a client of any cluster, also of one that `startCluster` did not start. */
export function clientMachine(runtime: Runtime): ClientMachine {
  return clientOn(new RealWorld(runtime, { keepsFiles: true }).machine("client"));
}

export function clientOn(machine: Machine): ClientMachine {
  return { runtime: machine.runtime, kill: () => void machine.kill() };
}
