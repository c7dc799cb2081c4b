import type { Cluster } from "../cluster/cluster.ts";
import { GRACE_MS } from "../error-reporter.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import { loggerOf, type ConsumerSettings } from "./consumer-settings.ts";
import { LATEST, offsetsFor } from "./list-offsets.ts";
import { indexByPartition } from "./topic-partition.ts";

interface ReplayedStartOptions {
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings;
}

/** Logs once that the default of `autoOffsetReset` starts a consumer on existing records. */
export class ReplayedStart {
  readonly #options: ReplayedStartOptions;
  /** Aborted when the message was logged, or the consumer has closed. */
  readonly #end = new AbortController();

  constructor(options: ReplayedStartOptions) {
    this.#options = options;
  }

  /** Called when partitions without a committed offset have a position. Never rejects. */
  async check(partitions: readonly AssignedPartition[]): Promise<void> {
    const { cluster, settings } = this.#options;
    const { signal } = this.#end;
    const started = partitions.filter(isReplayed);
    if (signal.aborted || started.length === 0) return;

    const queries = started.map(({ topic, partition }) => ({
      topic,
      partition,
      timestamp: LATEST,
    }));
    const isCommittedOnly = settings.isolationLevel === "read_committed";
    const options = { isCommittedOnly, timeoutMs: GRACE_MS, signal };
    // Fetching reports an unavailable partition.
    const ends = await offsetsFor(cluster, queries, options).catch(() => []);

    const endOf = indexByPartition(ends);
    const existing = started.filter(
      (each) => isReplayed(each) && (endOf(each)?.offset ?? -1) > each.earliestStart,
    );
    if (signal.aborted || existing.length === 0) return;

    this.#end.abort();
    const others = existing.length > 1 ? ` and ${existing.length - 1} more` : "";
    const { groupId } = settings;
    const reason =
      groupId === null ? "the consumer has no group" : `group ${groupId} has no committed offset`;
    loggerOf(this.#options).info(
      `consumer: reading the existing records of partition ${existing[0]!.name}${others}, because ` +
        `${reason}. To start at the end instead, set autoOffsetReset to "latest".`,
    );
  }

  close(): void {
    this.#end.abort();
  }
}

/** A loop with `until: "end"` has a stop offset, and asks for the existing records. */
function isReplayed({ earliestStart, stopOffset, isGone }: AssignedPartition): boolean {
  return earliestStart >= 0 && stopOffset === Number.POSITIVE_INFINITY && !isGone;
}
