import type { RunningBroker } from "@naru/harness/brokers/target";
import type { WireConnection } from "@naru/harness/wire/connection";

/** The broker and a dedicated connection for one reproduction. */
export interface ReproductionContext {
  readonly broker: RunningBroker;
  readonly connection: WireConnection;
}

interface ReportedBug {
  /** A sentence that states the correct behaviour. */
  readonly behaviour: string;
  /** The issue or pull request on GitHub: `owner/repository#number`. */
  readonly report: string;
}

/** A bug reproduction that runs against a running broker. */
export interface Reproduction extends ReportedBug {
  readonly run: (context: ReproductionContext) => Promise<void>;
}

/** A bug reproduction that needs a restart. Those with the same `shutdown` share one restart. */
export interface RestartReproduction extends ReportedBug {
  readonly shutdown: "stop" | "kill";
  readonly before: (context: ReproductionContext) => Promise<void>;
  /** Modifies the data directory while the broker is stopped. */
  readonly whileStopped?: (directory: string) => void;
  readonly after: (context: ReproductionContext) => Promise<void>;
}

/** Maximum time that a reproduction waits for a condition. */
export const LIMIT_MS = 20_000;
