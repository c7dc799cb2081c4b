import type { Runtime } from "@naru/runtime";
import type { Access } from "./access.ts";

export type BrokerSettings = Readonly<Record<string, string>>;

/** A cluster that the lab measures. The caller starts and stops it. */
export interface LabCluster {
  readonly access: Access;
  readonly runtime: Runtime;
  /** Present where the cluster was started for the lab, and is thrown away afterwards. */
  readonly own?: OwnBrokers | undefined;
}

/** What only the owner of the brokers' processes can do. */
export interface OwnBrokers {
  /** Gives the brokers these settings, in place of those of the call before. */
  configure(settings: BrokerSettings): Promise<"running" | "started">;
  /** Throws with the last words of a process that has ended by itself. */
  checkAlive(): void;
  /** Processor time of all brokers so far; undefined where the system does not tell it. */
  cpuSeconds(): number | undefined;
}

/** A cluster whose brokers and clients can be made to fail. */
export interface FailingCluster extends LabCluster {
  /** As `kill -9`. */
  kill(brokerId: number): Promise<void>;
  /** A clean stop; resolves when the broker is gone. */
  stop(brokerId: number): Promise<void>;
  /** Takes the unsynced bytes, too. Real brokers lack it, and are killed instead. */
  losePower?(brokerId: number): Promise<void>;
  /** Starts a broker again; it need not be serving yet when this resolves. */
  start(brokerId: number): Promise<void>;
  /** A machine for a client that dies without a word. */
  clientMachine(name: string): { readonly runtime: Runtime; kill(): void };
}
