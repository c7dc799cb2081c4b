/**
 * The records that a partition must keep and must delete, according to the documentation of Kafka's
 * topic configuration and of log compaction.
 *
 *   written ──── must be kept ────┼──── either ────┼──── must be gone ────▶
 *
 * The model has no segments, because each replica rolls its own. It assumes only that a segment
 * spans at most `segment.ms` until it is compacted, and that the active segment is not compacted
 * before `max.compaction.lag.ms`.
 *
 * Unlike in Kafka, `retention.ms` also counts from a segment's last write. A replica that copies
 * old records renews that time. Restarts and compaction must not.
 */
import type { Rule } from "./audit.ts";
import { HOUR_MS, isPast, isWithin, type Round } from "./scenario.ts";

export const SEGMENT_MS = 7 * HOUR_MS;
/** An upper bound for the size of a batch with one record, without the record's value. */
const OVERHEAD_BYTES_MAX = 100;

/** A topic's configuration. A retention of -1 is unlimited. */
export interface Policy {
  readonly "cleanup.policy": "delete" | "compact" | "compact,delete";
  readonly "retention.ms": number;
  readonly "retention.bytes": number;
  readonly "delete.retention.ms": number;
  readonly "min.compaction.lag.ms": number;
  readonly "max.compaction.lag.ms"?: number;
}

export interface WrittenRecord {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: string;
  readonly value: string | null;
  readonly isAborted: boolean;
}

interface ModelRecord extends WrittenRecord {
  /** Once undefined, it stays so, because a longer retention does not restore deleted records. */
  keepRule: Rule | undefined;
  /** The time by which every replica has compacted the record's segment. */
  cleanedMs?: number;
  /** When a replica last copied the record long after it was produced. */
  copiedMs?: number;
  /** Whether retention had to delete the record by the last check, so that none can copy it. */
  wasGone?: boolean;
}

/** The model of one partition. */
export class LogModel {
  policy: Policy;
  readonly records: ModelRecord[] = [];
  /** The highest offset of a DeleteRecords request. */
  deletedBefore = 0;
  #lastWriteMs = 0;
  #nowMs = 0;
  #wasCompacted = false;
  #lastDisruptedMs = 0;

  constructor(policy: Policy) {
    this.policy = policy;
  }

  append(record: WrittenRecord): void {
    this.records.push({ ...record, keepRule: "record within retention" });
    this.#lastWriteMs = record.timestamp;
  }

  /** Applies the current policy. Must be called before the policy changes. */
  advanceTo(nowMs: number, { isDisrupted, copiedMs }: Round): void {
    if (copiedMs !== undefined) this.#onCopied(copiedMs);
    this.#nowMs = nowMs;
    this.#wasCompacted ||= this.#hasCleanupPolicy("compact");
    if (isDisrupted) this.#lastDisruptedMs = nowMs;

    for (const record of this.records) {
      record.keepRule &&= this.#retentionRule(record);
      if (!isDisrupted && this.#isCleanable(record)) record.cleanedMs ??= nowMs;
      record.wasGone ||= this.#deletionRule(record) === "record past retention.ms";
    }
  }

  /** Returns the rule for a record in the segment files of a replica. */
  ruleOnDisk(record: ModelRecord): Rule | undefined {
    return record.keepRule ?? this.#deletionRule(record) ?? this.#compactionRule(record);
  }

  /** Returns the rule for a record that a `read_committed` consumer reads. */
  ruleForConsumer(record: ModelRecord): Rule | undefined {
    if (record.isAborted) return "aborted record";
    if (record.offset < this.deletedBefore) return "record below the DeleteRecords offset";
    return this.ruleOnDisk(record);
  }

  #onCopied(copiedMs: number): void {
    for (const record of this.records) if (!record.wasGone) record.copiedMs = copiedMs;
  }

  #retentionRule(record: ModelRecord): Rule | undefined {
    if (record.isAborted || !this.#isRetained(record)) return undefined;
    if (!this.#hasCleanupPolicy("compact")) return "record within retention";

    const ageMs = this.#nowMs - record.timestamp;
    if (isWithin(ageMs, this.policy["min.compaction.lag.ms"]))
      return "record within min.compaction.lag.ms";
    if (this.#successor(record) !== undefined) return undefined;
    if (record.value !== null) return "latest value of a key";

    const isRecent = isWithin(ageMs, this.policy["delete.retention.ms"]);
    return isRecent ? "tombstone within delete.retention.ms" : undefined;
  }

  #isRetained({ offset, timestamp }: ModelRecord): boolean {
    const newer = this.records.filter((each) => each.offset > offset);
    return (
      offset >= this.deletedBefore &&
      isWithin(this.#nowMs - timestamp, this.#limit("retention.ms")) &&
      valueBytes(newer) + newer.length * OVERHEAD_BYTES_MAX < this.#limit("retention.bytes")
    );
  }

  #deletionRule({ timestamp, copiedMs = 0 }: ModelRecord): Rule | undefined {
    // Compaction merges segments, so an old record can share its segment with any newer one.
    const spanMs = this.#wasCompacted ? Infinity : SEGMENT_MS;
    const segmentEndMs = Math.min(timestamp + spanMs, this.#lastWriteMs);
    if (isPast(this.#nowMs - Math.max(segmentEndMs, copiedMs), this.#limit("retention.ms")))
      return "record past retention.ms";

    const inLaterSegments = this.records.filter((each) => each.timestamp > segmentEndMs);
    if (valueBytes(inLaterSegments) > this.#limit("retention.bytes"))
      return "record past retention.bytes";

    const isBelowStart = inLaterSegments.some(({ offset }) => offset <= this.deletedBefore);
    return isBelowStart ? "record below the DeleteRecords offset" : undefined;
  }

  #compactionRule(record: ModelRecord): Rule | undefined {
    if (!this.#isCleanable(record)) return undefined;
    if (record.isAborted) return "aborted record";

    const successor = this.#successor(record);
    if (successor !== undefined && this.#isCleanable(successor)) return "overwritten value";
    return this.#isExpiredTombstone(record) ? "tombstone past delete.retention.ms" : undefined;
  }

  /**
   * A tombstone's retention starts when it is first compacted. Removing it takes another pass,
   * which only new records cause. Unlike Kafka, Naru keeps tombstones until the ISR is complete.
   */
  #isExpiredTombstone({ value, cleanedMs }: ModelRecord): boolean {
    if (value !== null || cleanedMs === undefined) return false;

    const dueMs = Math.max(cleanedMs + this.policy["delete.retention.ms"], this.#lastDisruptedMs);
    return this.records.some((each) => each.timestamp > dueMs && this.#isCleanable(each));
  }

  #isCleanable({ timestamp }: ModelRecord): boolean {
    const isRolled =
      isPast(this.#lastWriteMs - timestamp, SEGMENT_MS) ||
      isPast(this.#nowMs - timestamp, this.policy["max.compaction.lag.ms"] ?? Infinity);

    return (
      this.#hasCleanupPolicy("compact") &&
      isRolled &&
      isPast(this.#nowMs - timestamp, SEGMENT_MS + this.policy["min.compaction.lag.ms"])
    );
  }

  /** Returns the next committed record with the same key. */
  #successor({ key, offset }: ModelRecord): ModelRecord | undefined {
    return this.records.find((each) => each.offset > offset && each.key === key && !each.isAborted);
  }

  #limit(name: "retention.ms" | "retention.bytes"): number {
    return this.#hasCleanupPolicy("delete") && this.policy[name] !== -1
      ? this.policy[name]
      : Infinity;
  }

  #hasCleanupPolicy(cleanup: "compact" | "delete"): boolean {
    return this.policy["cleanup.policy"].includes(cleanup);
  }
}

function valueBytes(records: readonly WrittenRecord[]): number {
  return records.reduce((sum, { value }) => sum + (value?.length ?? 0), 0);
}
