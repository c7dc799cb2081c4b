import type { RunningBroker } from "@naru/harness/brokers/target";
import type { WireConnection } from "@naru/harness/wire/connection";

/** The broker of a story, and a connection that is the story's own. */
export interface Stage {
  readonly broker: RunningBroker;
  readonly connection: WireConnection;
}

interface Reported {
  /** What a broker should do, as a sentence. */
  readonly behaviour: string;
  /** The issue or pull request on GitHub: `owner/repository#number`. */
  readonly report: string;
}

/** A report that is replayed on a running broker. */
export interface Story extends Reported {
  readonly run: (stage: Stage) => Promise<void>;
}

/** A report that needs a restart. All stories with the same ending share one. */
export interface RestartStory extends Reported {
  readonly ending: "stop" | "kill";
  readonly before: (stage: Stage) => Promise<void>;
  /** What happens to the data folder while no broker runs. */
  readonly meanwhile?: (folder: string) => void;
  readonly after: (stage: Stage) => Promise<void>;
}

/** How long a story waits for a state. */
export const LIMIT_MS = 20_000;
