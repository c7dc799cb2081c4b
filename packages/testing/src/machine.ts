import type { Runtime } from "@naru/runtime";
import type { SimulatedDisk } from "@naru/runtime/simulated";

/** A machine of a test cluster: the world as the program on it sees it, and what may befall it. */
export interface Machine {
  readonly name: string;
  readonly runtime: Runtime;
  /** In memory; undefined for real files. */
  readonly disk: SimulatedDisk | undefined;
  /** Ends the program, as `kill -9`. Returns the machine on which it may start again. */
  kill(): Machine;
  /** The same, and what was not synced is gone. */
  losePower(): Machine;
  /** Nothing happens on it until `resume`, as after SIGSTOP. */
  pause(): void;
  resume(): void;
}

/** What all machines have in common. */
export interface World {
  readonly runtime: Runtime;
  machine(name: string): Machine;
  /** Holds back what goes from one side to another, until `heal`. */
  block(from: string, to: string): void;
  heal(): void;
}

/** The side of the application's clients, whichever machine they run on. */
export const CLIENTS = "clients";
/** The machine from which the cluster's own methods ask. No cut reaches it. */
export const OBSERVER = "observer";

/** The name by which `block` knows a machine. */
export function sideOf(machine: string): string {
  return machine === OBSERVER || /^(controller|broker-\d+)$/.test(machine) ? machine : CLIENTS;
}
