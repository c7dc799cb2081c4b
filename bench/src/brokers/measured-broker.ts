import type { Address } from "@naru/harness/wire/connection";

export interface StartOptions {
  /** The data directory. Defaults to a new temporary directory. */
  readonly directory?: string;
  /** Defaults to a free port. */
  readonly port?: number;
  readonly settings?: Readonly<Record<string, string>>;
  /** Additional environment variables. Used only by Naru. */
  readonly env?: Readonly<Record<string, string>>;
}

/** A broker process, which may still be starting. */
export interface MeasuredBroker extends Address {
  readonly pid: number;
  readonly bootstrap: string;
  readonly directory: string;
  stop(): Promise<void>;
  kill(): Promise<void>;
}

/** A broker implementation under test: Naru or one that it is compared with. */
export interface Contestant {
  readonly name: string;
  /** Name and version, for the report's header. */
  readonly version: string;
  /** Returns the reason why the broker cannot run on this machine, if there is one. */
  unavailableReason(): Promise<string | undefined>;
  /** Starts the process without waiting for the broker to be ready. */
  spawn(options?: StartOptions): Promise<MeasuredBroker>;
}
