/** The broker implementations that a suite can run against. */
export type TargetName = "naru" | "apache-kafka";

export interface StartOptions {
  /** Data directory. Default: a new temporary directory. */
  readonly directory?: string;
  /** Broker configuration, as in server.properties. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Default: a free port. Set it so that clients can reconnect after a restart. */
  readonly port?: number;
}

/** A broker that runs as a child process. */
export interface RunningBroker extends AsyncDisposable {
  readonly host: string;
  readonly port: number;
  /** `host:port`. */
  readonly bootstrap: string;
  readonly directory: string;
  readonly pid: number;
  /** Returns the output of the process so far. */
  readonly output: () => string;
  /** Resolves when the process exits for any reason. */
  readonly exited: Promise<void>;
  /** Sends SIGTERM and waits for the exit. Throws if the shutdown is not clean. */
  stop(): Promise<void>;
  /** Sends SIGKILL and waits for the exit. */
  kill(): Promise<void>;
}

export interface Target {
  readonly name: TargetName;
  /** The broker ids of a cluster. Omitted for a single broker with id 1. */
  readonly brokerIds?: readonly number[];
  start(options?: StartOptions): Promise<RunningBroker>;
}
