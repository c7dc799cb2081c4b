import { isProtocolError, ProtocolError } from "@naru/protocol";
import { toError, type Timer } from "@naru/runtime";
import type { Cluster } from "../cluster/cluster.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import type { ConsumerSettings } from "./consumer-settings.ts";
import { hasCommittedRecords } from "./hidden-records.ts";
import { LATEST, offsetsFor, type OffsetAndTimestamp, type OffsetQuery } from "./list-offsets.ts";
import type { Membership } from "./membership.ts";
import { warnWhileWaiting } from "./partition-wait.ts";
import { indexByPartition } from "./topic-partition.ts";

/**
 * The offsets at which a loop with `until` stops: the end offsets when it began. A partition
 * is read as soon as its own end offset is known.
 */
export class StopOffsets {
  readonly #cluster: Cluster;
  readonly #membership: Membership;
  readonly #settings: ConsumerSettings;
  readonly #until: "end" | "stable";
  /** Infinity while an offset is being looked up. */
  readonly #endOffsets = new WeakMap<AssignedPartition, number>();
  readonly #loopEnd = new AbortController();
  /** The assignment's `addedCount` at the last lookup. */
  #addedCount = 0;
  /** The partitions that the last scan found below their end offsets. */
  #unfinished: AssignedPartition[] = [];
  #blockedWarning: Timer | undefined;
  /** The error of a failed lookup. */
  failure: Error | undefined;

  constructor(
    cluster: Cluster,
    membership: Membership,
    settings: ConsumerSettings,
    until: "end" | "stable",
  ) {
    this.#cluster = cluster;
    this.#membership = membership;
    this.#settings = settings;
    this.#until = until;
  }

  /** Returns whether all partitions were read to their end offsets. Looks up new partitions. */
  areReached(): boolean | Promise<boolean> {
    const { assignment } = this.#membership.reader;
    if (assignment.addedCount !== this.#addedCount) {
      this.#addedCount = assignment.addedCount;
      void this.#lookUp([...assignment.partitions].filter((each) => !this.#endOffsets.has(each)));
    }
    if (!this.#membership.isAssigned) return false;

    while (this.#unfinished.length > 0 && !this.#isUnfinished(this.#unfinished.at(-1)!))
      this.#unfinished.pop();
    // A finished partition may have been rewound since.
    if (this.#unfinished.length === 0)
      this.#unfinished = [...assignment.partitions].filter((each) => this.#isUnfinished(each));
    if (this.#unfinished.length > 0) return false;

    const { metadata } = this.#cluster;
    const missing = this.#membership.topicNames.find((name) => metadata.topic(name) === undefined);
    return missing === undefined || this.#confirmExists(missing);
  }

  clear(): void {
    this.#loopEnd.abort();
    this.#blockedWarning?.cancel();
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

  async #lookUp(partitions: readonly AssignedPartition[]): Promise<void> {
    const { reader } = this.#membership;
    const { isolationLevel, defaultApiTimeoutMs: timeoutMs } = this.#settings;
    const { signal } = this.#loopEnd;
    for (const partition of partitions) this.#setEndOffset(partition, Infinity);

    const readsCommitted = isolationLevel === "read_committed";
    const isCommittedOnly = readsCommitted && this.#until === "stable";

    const find = indexByPartition(partitions);
    const onFound = (offsets: readonly OffsetAndTimestamp[]): void => {
      if (signal.aborted) return;
      for (const found of offsets) this.#setEndOffset(find(found)!, found.offset);
      if (readsCommitted && !isCommittedOnly)
        void this.#excludeOpenTransactions(offsets.map((each) => find(each)!));
      reader.changed();
    };

    const pendingPartitions = (): AssignedPartition[] =>
      partitions.filter((each) => !each.isGone && this.#endOffsets.get(each) === Infinity);
    const warning = warnWhileWaiting(
      this.#cluster,
      "consumer: waiting for the end offset of",
      pendingPartitions,
    );
    if (readsCommitted) this.#warnIfBlocked();

    const queries = endQueries(partitions);
    try {
      await offsetsFor(this.#cluster, queries, { isCommittedOnly, timeoutMs, signal, onFound });
    } catch (error) {
      if (pendingPartitions().length > 0) this.failure = toError(error);
      reader.changed();
    }
    warning.cancel();
  }

  /**
   * Lowers an end from the high watermark to the last stable offset, unless a committed record lies
   * between them. The loop otherwise waits until the open transaction has ended.
   */
  async #excludeOpenTransactions(partitions: readonly AssignedPartition[]): Promise<void> {
    const { signal } = this.#loopEnd;
    const options = { timeoutMs: this.#settings.defaultApiTimeoutMs, signal };
    const find = indexByPartition(partitions);

    try {
      const queries = endQueries(partitions);
      const stable = await offsetsFor(this.#cluster, queries, {
        ...options,
        isCommittedOnly: true,
      });
      for (const { topic, partition, offset: lastStableOffset } of stable) {
        const assigned = find({ topic, partition })!;
        const highWatermark = this.#endOffsets.get(assigned)!;
        if (lastStableOffset >= highWatermark) continue;

        const range = { topic, partition, lastStableOffset, highWatermark };
        if ((await hasCommittedRecords(this.#cluster, range, options)) || signal.aborted) continue;
        this.#setEndOffset(assigned, lastStableOffset);
        this.#membership.reader.changed();
      }
    } catch {
      // The high watermark is a correct end too, and is reached when the transaction ends.
    }
  }

  #warnIfBlocked(): void {
    const { assignment } = this.#membership.reader;
    this.#blockedWarning?.cancel();
    this.#blockedWarning = warnWhileWaiting(
      this.#cluster,
      "consumer: waiting for an open transaction to end in",
      () => [...assignment.partitions].filter((each) => this.#isBlockedByTransaction(each)),
    );
  }

  #isBlockedByTransaction(partition: AssignedPartition): boolean {
    const { position, lastStableOffset, highWatermark } = partition;
    const isAtTransaction = position >= lastStableOffset && lastStableOffset < highWatermark;
    return isAtTransaction && this.#isUnfinished(partition);
  }

  #setEndOffset(partition: AssignedPartition, offset: number): void {
    this.#endOffsets.set(partition, offset);
    // A listener only needs to know when it has caught up, and continues after that.
    if (this.#settings.flowControl === undefined)
      partition.stopOffset = offset === Infinity ? 0 : offset;
  }

  #isUnfinished(partition: AssignedPartition): boolean {
    const { isGone, isRecreated, position } = partition;
    return !isGone && (isRecreated || position < this.#endOffsets.get(partition)!);
  }
}

function endQueries(partitions: readonly AssignedPartition[]): OffsetQuery[] {
  return partitions.map(({ topic, partition }) => ({ topic, partition, timestamp: LATEST }));
}
