import { toError } from "@naru/runtime";
import { ProtocolError } from "@naru/protocol";
import { isRetriable } from "../retry.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { ErrorReporter, GRACE_MS } from "../error-reporter.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import { loggerOf, type ConsumerSettings } from "./consumer-settings.ts";
import { isOfDeletedTopic } from "./offset-metadata.ts";
import { withPartition } from "./partition-error.ts";
import type { CommittedOffset } from "./group/committed-offsets.ts";
import {
  EARLIEST,
  LATEST,
  offsetsFor,
  type LookupOptions,
  type OffsetAndTimestamp,
  type OffsetQuery,
} from "./list-offsets.ts";
import { ReplayedStart } from "./replayed-start.ts";
import { SkippedStart } from "./skipped-start.ts";
import { indexByPartition } from "./topic-partition.ts";

export interface PositionsOptions {
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings;
  /** Returns the group's committed offsets, or an empty list without a group. */
  readonly committed: (
    partitions: readonly AssignedPartition[],
  ) => Promise<readonly CommittedOffset[]>;
  /** Called after a position lookup has succeeded or failed. */
  readonly onChange: () => void;
  /** Called when a partition starts at an offset that depends on the time of the lookup. */
  readonly onStartByTime?: ((partition: AssignedPartition) => void) | undefined;
  /** Called at most once, with a message about the offsets that a new group skips. */
  readonly onSkippedStart?: ((message: string) => void) | undefined;
  readonly onError: (error: Error) => void;
}

/**
 * Determines starting positions from the committed offsets, or else from `auto.offset.reset`. Each
 * partition starts when its offset arrives, so one without a leader delays no other.
 */
export class Positions {
  readonly #options: PositionsOptions;
  readonly #errorReporter: ErrorReporter;
  readonly #skippedStart: SkippedStart | undefined;
  readonly #replayedStart: ReplayedStart | undefined;
  /** Partitions that are being looked up. */
  readonly #pending = new Set<AssignedPartition>();
  #isClosed = false;

  constructor(options: PositionsOptions) {
    const { cluster, settings, onSkippedStart: report } = options;
    const logger = loggerOf(options);
    this.#options = options;
    this.#errorReporter = new ErrorReporter(logger, "consumer", cluster.runtime.clock);

    const { groupId } = settings;
    if (groupId !== null && report !== undefined)
      this.#skippedStart = new SkippedStart({ cluster, groupId, report });
    if (!settings.isResetExplicit) this.#replayedStart = new ReplayedStart({ cluster, settings });
  }

  /** Looks up the partitions that have no position. A concurrent seek takes precedence. */
  async find(partitions: readonly AssignedPartition[]): Promise<void> {
    const unpositioned = this.#markPending(partitions.filter(({ hasPosition }) => !hasPosition));
    if (unpositioned.length === 0) return;
    await this.#run(unpositioned, async () => {
      const committed = await this.#options.committed(unpositioned);
      const atMs = this.#options.cluster.runtime.clock.monotonicMs();
      const findUnpositioned = indexByPartition(unpositioned);
      for (const { topic, partition, offset, leaderEpoch, metadata } of committed) {
        const found = findUnpositioned({ topic, partition });
        if (found === undefined || found.hasPosition) continue;
        if (isOfDeletedTopic({ offset, metadata }, found)) {
          this.#ignoreOffset(found, offset);
          continue;
        }

        found.seek(offset, leaderEpoch);
        found.committed = offset;
        found.lastCommit = { leaderEpoch, metadata, atMs };
        found.metadata = metadata;
        this.#onResolved(found);
      }

      const restarted = unpositioned.filter((each) => each.startsAtLogStart && !each.hasPosition);
      if (restarted.length > 0) await this.#moveToTime(restarted, EARLIEST);

      const uncommitted = unpositioned.filter(({ hasPosition }) => !hasPosition);
      await this.#reset(uncommitted, "has no committed offset");
      void this.#replayedStart?.check(uncommitted);
    });
  }

  /**
   * Resets a partition whose position is outside the log. A position below the log start moves
   * there, because `auto.offset.reset` could skip the records that remain.
   */
  resetOutOfRange(partition: AssignedPartition): void {
    if (this.#markPending([partition]).length === 0) return;

    const { position } = partition;
    const { autoOffsetReset } = this.#options.settings;

    void this.#run([partition], async () => {
      if (!(await this.#isStillOutOfRange(partition)) || this.#dropUnknownEpoch(partition)) return;

      const logStart = autoOffsetReset === "none" ? undefined : await this.#logStartOf(partition);
      // A concurrent seek takes precedence.
      if (partition.position !== position) return;

      const resumesAtLogStart =
        logStart !== undefined && (logStart.offset > position || autoOffsetReset === "earliest");
      if (resumesAtLogStart) partition.reset(logStart.offset, logStart.leaderEpoch);
      else if (!(await this.#reset([partition], `offset ${position} is out of range`))) return;

      const consequence =
        !resumesAtLogStart && autoOffsetReset === "latest"
          ? " auto.offset.reset is latest, so any records before that offset are skipped."
          : "";
      loggerOf(this.#options).warn(
        `${partition.name}: offset ${position} is out of range. Resetting to offset ` +
          `${partition.position}.${consequence}`,
      );
    });
  }

  /** Stops retrying failed lookups. */
  close(): void {
    this.#isClosed = true;
    this.#skippedStart?.close();
    this.#replayedStart?.close();
  }

  #ignoreOffset(partition: AssignedPartition, offset: number): void {
    partition.startsAtLogStart = true;
    loggerOf(this.#options).warn(
      `${partition.name}: offset ${offset} was committed for a deleted topic of the same name. ` +
        "Consuming from the start.",
    );
  }

  /** A stale leader rejects the offsets that its successor has written. */
  async #isStillOutOfRange(assigned: AssignedPartition): Promise<boolean> {
    const { crossCheck, metadata } = this.#options.cluster;
    const { topic, position, fetchedView } = assigned;
    await crossCheck.confirmBefore("an offset reset", [assigned]);

    const hasMoved = assigned.position !== position || assigned.fetchOffset !== position;
    if (hasMoved || assigned.isGone || this.#isClosed) return false;
    return metadata.isLeaderCurrent(topic, fetchedView);
  }

  /**
   * Drops a committed leader epoch that the partition has never had, because the broker rejects any
   * offset with it. Returns whether it did. After the first fetch, such an epoch means data loss.
   */
  #dropUnknownEpoch(partition: AssignedPartition): boolean {
    const { name, position, fetchEpoch, highWatermark } = partition;
    const leaderEpoch = partition.fetchedView?.leaderEpoch ?? -1;
    if (highWatermark >= 0 || leaderEpoch < 0 || fetchEpoch <= leaderEpoch) return false;

    loggerOf(this.#options).warn(
      `${name}: offset ${position} has leader epoch ${fetchEpoch}, but the partition's is only ` +
        `${leaderEpoch}. The offset may come from another cluster, or from before the restore of ` +
        "a backup. Fetching from that offset without the epoch.",
    );
    partition.move(position);
    return true;
  }

  #markPending(partitions: readonly AssignedPartition[]): AssignedPartition[] {
    const fresh = partitions.filter((partition) => !this.#pending.has(partition));
    for (const partition of fresh) this.#pending.add(partition);
    return fresh;
  }

  #onResolved(partition: AssignedPartition): void {
    this.#pending.delete(partition);
    this.#errorReporter.recovered(partition.name);
    this.#options.onChange();
  }

  async #run(partitions: readonly AssignedPartition[], lookUp: () => Promise<void>): Promise<void> {
    try {
      await lookUp();
      for (const { name } of partitions) this.#errorReporter.recovered(name);
    } catch (error) {
      const failure = toError(error);
      const unresolved = partitions.filter((each) => this.#pending.has(each));
      if (isRetriable(failure)) this.#scheduleRetry(unresolved, failure);
      else {
        for (const partition of unresolved) {
          if (!partition.hasPosition) partition.retryAtMs = Number.POSITIVE_INFINITY;
        }
        this.#options.onError(failure);
      }
    }
    for (const partition of partitions) this.#pending.delete(partition);
    this.#options.onChange();
  }

  #scheduleRetry(partitions: readonly AssignedPartition[], error: Error): void {
    const { cluster, settings } = this.#options;
    if (this.#isClosed) return;

    for (const { name, isGone } of partitions) if (!isGone) this.#errorReporter.failed(error, name);
    cluster.runtime.clock.schedule(settings.retryBackoffMs, () => {
      void this.find(partitions.filter(({ isGone }) => !isGone));
    });
  }

  #listOffsets(
    queries: readonly OffsetQuery[],
    options: Pick<LookupOptions, "onFound"> = {},
  ): Promise<OffsetAndTimestamp[]> {
    const { cluster, settings } = this.#options;
    return offsetsFor(cluster, queries, {
      ...options,
      isCommittedOnly: settings.isolationLevel === "read_committed",
      // A lookup that times out is logged and repeated.
      timeoutMs: Math.min(settings.defaultApiTimeoutMs, GRACE_MS),
    });
  }

  async #logStartOf({ topic, partition }: AssignedPartition): Promise<OffsetAndTimestamp> {
    const [found] = await this.#listOffsets([{ topic, partition, timestamp: EARLIEST }]);
    return found!;
  }

  /** Applies `auto.offset.reset`. Returns whether a reset took place. */
  async #reset(partitions: readonly AssignedPartition[], reason: string): Promise<boolean> {
    const { cluster, settings, onError } = this.#options;
    const { autoOffsetReset: reset } = settings;
    const [first] = partitions;
    if (first === undefined) return false;

    if (reset === "none") {
      for (const partition of partitions) partition.retryAtMs = Number.POSITIVE_INFINITY;
      const text =
        `${first.name}: ${reason}, and autoOffsetReset is none. Seek to an offset, or set ` +
        "autoOffsetReset to earliest or latest.";
      onError(withPartition(new ProtocolError("OFFSET_OUT_OF_RANGE", text), first));
      return false;
    }

    const timestamp =
      typeof reset === "object"
        ? cluster.runtime.clock.nowMs() - reset.agoMs
        : reset === "earliest"
          ? EARLIEST
          : LATEST;
    await this.#moveToTime(partitions, timestamp);
    return true;
  }

  /** Moves each partition to its first record at or after a time, or else to its log end. */
  async #moveToTime(partitions: readonly AssignedPartition[], timestamp: number): Promise<void> {
    const { earliestTopics, autoOffsetReset } = this.#options.settings;
    const queries = partitions.map((assigned) => {
      const { topic, partition, position } = assigned;
      const isRestarted =
        assigned.startsAtEarliest && position <= 0 && autoOffsetReset === "latest";
      const isEarliest = isRestarted || earliestTopics?.has(topic) === true;
      return { topic, partition, timestamp: isEarliest ? EARLIEST : timestamp, assigned, position };
    });
    const findQuery = indexByPartition(queries);
    const endLookups: Promise<void>[] = [];

    const onFound = (offsets: readonly OffsetAndTimestamp[]): void => {
      const atEnd: AssignedPartition[] = [];
      for (const found of offsets) {
        const { assigned, position, timestamp: queried } = findQuery(found)!;
        // A concurrent seek takes precedence.
        if (assigned.position !== position) continue;

        if (found.offset >= 0) {
          if (queried !== EARLIEST && position < 0) this.#options.onStartByTime?.(assigned);
          assigned.reset(found.offset, found.leaderEpoch);
          if (position < 0) this.#onStarted(assigned, queried);
          this.#onResolved(assigned);
        } else if (timestamp !== LATEST && timestamp !== EARLIEST) atEnd.push(assigned);
      }
      if (atEnd.length > 0)
        endLookups.push(this.#run(atEnd, () => this.#moveToTime(atEnd, LATEST)));
    };

    await this.#listOffsets(queries, { onFound });
    await Promise.all(endLookups);
  }

  /** Called when a lookup of this timestamp has set a partition's first position. */
  #onStarted(partition: AssignedPartition, timestamp: number): void {
    if (timestamp === EARLIEST) partition.earliestStart = partition.position;
    if (timestamp !== LATEST || this.#options.settings.autoOffsetReset !== "latest") return;

    if (partition.isAddedToTopic) this.#warnIfAdded(partition);
    else this.#skippedStart?.add(partition);
  }

  /** Warns if a partition that was added to a consumed topic starts after its first records. */
  #warnIfAdded({ name, position, isGone }: AssignedPartition): void {
    const { settings } = this.#options;
    if (isGone || position === 0) return;

    const remedy =
      settings.earliestTopics === undefined
        ? "set autoOffsetReset to earliest"
        : "subscribe with fromBeginning: true";
    loggerOf(this.#options).warn(
      `${name}: skipping offsets 0 to ${position - 1}. The partition is new and has no committed ` +
        "offset, so it starts at the latest offset. To process the records, seek to offset 0. " +
        `To prevent this, ${remedy} before you add partitions.`,
    );
  }
}
