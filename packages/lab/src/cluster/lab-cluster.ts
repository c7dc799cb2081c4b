import type { Runtime } from "@naru/runtime";
import type { Access } from "./access.ts";

export type BrokerSettings = Readonly<Record<string, string>>;

/** A cluster that the lab measures. The caller starts and stops it. */
export interface LabCluster {
  readonly access: Access;
  readonly runtime: Runtime;
  /** Set if the cluster was started for the lab and is discarded afterwards. */
  readonly own?: OwnBrokers | undefined;
  /** Formats the command with which the user deletes topics from this cluster. */
  readonly deleteCommand?: (topics: readonly string[]) => string;
}

/** Operations that require control of the broker processes. */
export interface OwnBrokers {
  /** Applies broker settings, replacing those of the previous call. */
  configure(settings: BrokerSettings): Promise<"running" | "started">;
  /** Throws with the last output of a broker process that has exited unexpectedly. */
  checkAlive(): void;
  /** Returns the total CPU time of all brokers, or undefined if the OS does not report it. */
  cpuSeconds(): number | undefined;
}

/** A cluster that supports fault injection into brokers and clients. */
export interface FailingCluster extends LabCluster {
  /** Kills a broker, like `kill -9`. */
  kill(brokerId: number): Promise<void>;
  /** Shuts a broker down cleanly, and resolves when it has exited. */
  stop(brokerId: number): Promise<void>;
  /** Kills a broker and discards its unsynced writes. Real clusters fall back to `kill`. */
  losePower?(brokerId: number): Promise<void>;
  /** Restarts a broker. May resolve before the broker accepts requests. */
  start(brokerId: number): Promise<void>;
  /** Returns a runtime for a client that can be killed without leaving its group. */
  clientMachine(name: string): { readonly runtime: Runtime; kill(): void };
}
