import type { Runtime } from "@naru/runtime";
import type { SimulatedDisk } from "@naru/runtime/simulated";

/** A machine in a test cluster, with the runtime for its program and methods to inject faults. */
export interface Machine {
  readonly name: string;
  readonly runtime: Runtime;
  /** The in-memory disk, or undefined with real files. */
  readonly disk: SimulatedDisk | undefined;
  /** Simulates `kill -9`. Returns the machine on which to restart the program. */
  kill(): Machine;
  /** Like `kill`, but also discards unsynced data. */
  losePower(): Machine;
  /** Freezes the machine until `resume`, like SIGSTOP. */
  pause(): void;
  resume(): void;
}

/** The environment that all machines share, in real or virtual time. */
export interface World {
  readonly runtime: Runtime;
  machine(name: string): Machine;
  /** Blocks traffic from one side to another, until `heal`. */
  block(from: string, to: string): void;
  heal(): void;
}

/** The side that includes all of the application's client machines. */
export const CLIENTS = "clients";
/** The machine of the cluster's own client. Network partitions do not affect it. */
export const OBSERVER = "observer";

/** Returns the side that a machine belongs to, for `block`. */
export function sideOf(machine: string): string {
  return machine === OBSERVER || /^(controller|broker-\d+)$/.test(machine) ? machine : CLIENTS;
}
