import type { Runtime } from "@naru/runtime";
import type { Machine } from "./machine.ts";
import { RealWorld } from "./real-world.ts";

/**
 * A client host that a test can kill. Pass its runtime to the client: `new Kafka({
 * bootstrapServers, runtime: machine.runtime })`.
 */
export interface ClientMachine {
  readonly runtime: Runtime;
  /**
   * Simulates `kill -9`. Connections are dropped, clients neither commit offsets nor leave their
   * groups, and pending promises never settle. Do not close the clients afterwards.
   */
  kill(): void;
}

/** Creates a client machine for any cluster, including one not started by `startCluster`. */
export function clientMachine(runtime: Runtime): ClientMachine {
  return toClientMachine(new RealWorld(runtime, { usesRealFiles: true }).machine("client"));
}

export function toClientMachine(machine: Machine): ClientMachine {
  return { runtime: machine.runtime, kill: () => void machine.kill() };
}
