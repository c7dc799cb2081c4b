import { isProtocolError, ProtocolError } from "@naru/protocol";
import type { Cluster } from "../cluster/cluster.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import type { Membership } from "./membership.ts";
import type { OffsetQueries } from "./offset-queries.ts";

/** The offsets at which a loop with `until: "end"` stops: the end offsets when it began. */
export class StopOffsets {
  readonly #cluster: Cluster;
  readonly #membership: Membership;
  readonly #queries: OffsetQueries;
  /** The partitions that the last scan found below their stop offsets. */
  #unfinished: AssignedPartition[] = [];

  constructor(cluster: Cluster, membership: Membership, queries: OffsetQueries) {
    this.#cluster = cluster;
    this.#membership = membership;
    this.#queries = queries;
  }

  /** Returns whether all partitions were read to their stop offsets. Looks up new partitions. */
  areReached(): boolean | Promise<boolean> {
    if (!this.#membership.isAssigned) return false;
    const { assignment } = this.#membership.reader;
    if (assignment.bounded.size < assignment.size) return this.#fetchEndOffsets();

    while (this.#unfinished.length > 0 && !isUnfinished(this.#unfinished.at(-1)!))
      this.#unfinished.pop();
    // A finished partition may have been rewound since.
    if (this.#unfinished.length === 0)
      this.#unfinished = [...assignment.partitions].filter(isUnfinished);
    if (this.#unfinished.length > 0) return false;

    const { metadata } = this.#cluster;
    const missing = this.#membership.topicNames.find((name) => metadata.topic(name) === undefined);
    return missing === undefined || this.#confirmExists(missing);
  }

  forget(): void {
    for (const partition of this.#membership.reader.assignment.partitions) {
      partition.stopOffset = Number.POSITIVE_INFINITY;
    }
  }

  /** Distinguishes a missing topic from an empty one. A new topic may be unknown briefly. */
  async #confirmExists(topic: string): Promise<boolean> {
    try {
      await this.#cluster.topic(topic);
    } catch (cause) {
      if (!isProtocolError(cause) || cause.code !== "UNKNOWN_TOPIC_OR_PARTITION") throw cause;
      const message = `topic ${topic} does not exist, so it cannot be read to its end. Check its name, or create it.`;
      throw new ProtocolError(cause.code, message, { topic });
    }
    // The update notifies the member, which takes the topic's partitions in the same tick.
    await this.#cluster.updates.update([topic]);
    await this.#cluster.runtime.clock.after(0);
    return this.areReached();
  }

  async #fetchEndOffsets(): Promise<boolean> {
    const { assignment } = this.#membership.reader;
    const open = [...assignment.partitions].filter(
      ({ stopOffset }) => stopOffset === Number.POSITIVE_INFINITY,
    );
    for (const end of await this.#queries.endOffsets(open)) {
      const partition = assignment.find(end);
      if (partition !== undefined) partition.stopOffset = end.offset;
    }
    return this.areReached();
  }
}

function isUnfinished({ isGone, position, stopOffset }: AssignedPartition): boolean {
  return !isGone && position < stopOffset;
}
