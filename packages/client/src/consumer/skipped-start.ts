import type { Timer } from "@naru/runtime";
import type { Cluster } from "../cluster/cluster.ts";
import type { AssignedPartition } from "./assigned-partition.ts";

/** Time for the other partitions' lookups, the application's seeks, and usually a first fetch. */
const REPORT_DELAY_MS = 1_000;
const TOPICS_NAMED_MAX = 10;

interface SkippedStartOptions {
  readonly cluster: Cluster;
  readonly groupId: string;
  readonly report: (message: string) => void;
}

/** Reports once that a group without committed offsets starts after the beginning of its topics. */
export class SkippedStart {
  readonly #options: SkippedStartOptions;
  #partitions: AssignedPartition[] = [];
  #timer: Timer | undefined;
  #isDone = false;

  constructor(options: SkippedStartOptions) {
    this.#options = options;
  }

  /** Called when "latest" has positioned a partition that has no committed offset. */
  add(partition: AssignedPartition): void {
    if (this.#isDone || partition.position === 0) return;

    partition.skippedUpTo = partition.position;
    this.#partitions.push(partition);
    this.#timer ??= this.#options.cluster.runtime.clock.schedule(REPORT_DELAY_MS, () =>
      this.#report(),
    );
  }

  /** Reports immediately, for a consumer that closes before the delay has passed. */
  close(): void {
    this.#report();
    this.#isDone = true;
  }

  #report(): void {
    const skipped = this.#partitions.filter(isSkipped);
    this.#partitions = [];
    this.#timer?.cancel();
    this.#timer = undefined;
    if (skipped.length === 0) return;

    this.#isDone = true;
    this.#options.report(this.#messageOf(skipped));
  }

  #messageOf(skipped: readonly AssignedPartition[]): string {
    const { cluster, groupId } = this.#options;
    const { name, skippedUpTo } = skipped[0]!;
    const others = skipped.length > 1 ? ` and ${skipped.length - 1} more` : "";

    const topics = [...new Set(skipped.map(({ topic }) => topic))];
    const flags = topics.slice(0, TOPICS_NAMED_MAX).map((topic) => `--topic ${topic}`);
    const scope = topics.length > 1 ? `${flags.length} of its topics` : "the whole topic";
    const server = shellWord(cluster.bootstrapServers.split(",")[0]!);

    // An end offset above 0 does not prove that the partition still has records.
    return (
      `Group ${groupId} has no committed offset for partition ${name}${others}, so it starts at ` +
      `the latest offset (${skippedUpTo} in ${name}) and skips any earlier records. To consume ` +
      `${scope} from the beginning, stop the group's consumers and run: naru group reset-offsets ` +
      `${shellWord(groupId)} ${flags.join(" ")} --to earliest --bootstrap-server ${server}`
    );
  }
}

function isSkipped({ skippedUpTo, logStartOffset, isGone, committed }: AssignedPartition): boolean {
  // Without a commit, the partition's next owner chooses the start again.
  return skippedUpTo > Math.max(0, logStartOffset) && (!isGone || committed >= skippedUpTo);
}

function shellWord(text: string): string {
  return /^[\w.:/@-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
