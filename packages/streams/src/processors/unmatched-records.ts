/**
 * The records of a left or outer join that have no match yet, in a store shared by both sides.
 *
 *   key     timestamp(8)  side(1)  key                     side: 01 left, 00 right
 *   value   01  count(4) { length(4)  side(1)  value }     Java's ListSerde
 */
import { BytesReader } from "../bytes/bytes-reader.ts";
import { int32, int64, int64At, withLengthPrefix, type Bytes } from "../bytes/bytes.ts";
import type { HeldResult } from "../state/horizon.ts";
import type { Steps } from "../state/steps.ts";
import type { Row } from "../state/storage.ts";
import type { Store } from "../state/store.ts";
import type { OffsetMetadataValue } from "../state/task-offset-metadata.ts";
import type { StreamRecord } from "../stream-record.ts";
import type { TaskContext } from "./node-context.ts";

export type Side = "left" | "right";

export interface UnmatchedRecord {
  readonly side: Side;
  readonly key: Bytes;
  readonly timestamp: number;
  readonly value: Bytes;
}

const sideBytes = { left: "\x01", right: "\x00" };
const NO_TIMESTAMP = Number.MAX_SAFE_INTEGER;
/** Maximum open rows per scan. Java scans all of them, and so scans at most once a second. */
const OPEN_COUNT_MAX = 64;

export class UnmatchedRecords {
  /** A lower bound on the stream time at which the next record is emitted. */
  nextCloseTime: number;
  readonly #store: Store;
  /**
   * How long after its timestamp a record of each side can be matched, including the grace period.
   */
  readonly #waitMs: Readonly<Record<Side, number>>;
  /** The timestamp at which the last scan ended. As in Java, the next scan runs when it is due. */
  readonly #scannedTo: OffsetMetadataValue;
  /** A lower bound on stored timestamps, so that a scan skips the tombstones before it. */
  #oldestTimestamp = 0;
  /** After a scan that reached its limit, the stream time at which the first open record closes. */
  #noScanUntil = -1;

  constructor(task: TaskContext, storeName: string, waitMs: Readonly<Record<Side, number>>) {
    this.#store = task.store(storeName);
    this.#waitMs = waitMs;
    this.#scannedTo = task.mark(
      `${storeName} walk`,
      this.#store.nextOffset === 0 ? NO_TIMESTAMP : -1,
    );
    const oldestTimestamp = this.oldest()?.timestamp ?? Infinity;
    this.nextCloseTime = oldestTimestamp + Math.min(waitMs.left, waitMs.right) + 1;
  }

  oldest(): HeldResult | undefined {
    const [row] = this.#store.scan({ from: int64(this.#oldestTimestamp) });
    this.#oldestTimestamp = row === undefined ? NO_TIMESTAMP : int64At(row.key, 0);
    if (row === undefined) return undefined;

    const timestamp = this.#oldestTimestamp;
    return { timestamp, releaseTime: timestamp + this.#waitMs[sideOf(row)] + 1 };
  }

  add(side: Side, record: StreamRecord, value: Bytes): void {
    const { timestamp } = record;
    const key = this.#rowKey(side, record.key, timestamp);
    const values = [...valuesOf(this.#store.row(key)), value];
    const list = values.map((each) => withLengthPrefix(sideBytes[side] + each)).join("");
    this.#store.write(key, `\x01${int32(values.length)}${list}`, record);
    this.#scannedTo.value = Math.min(this.#scannedTo.value, timestamp);
    this.#oldestTimestamp = Math.min(this.#oldestTimestamp, timestamp);
    this.#noScanUntil = Math.min(this.#noScanUntil, timestamp + this.#waitMs[side]);
    this.nextCloseTime = Math.min(this.nextCloseTime, timestamp + this.#waitMs[side] + 1);
  }

  /** Removes the records of `side` at `timestamp`, which `matchingRecord` has matched. */
  removeMatched(side: Side, timestamp: number, matchingRecord: StreamRecord): void {
    const key = this.#rowKey(side, matchingRecord.key, timestamp);
    if (this.#store.row(key) !== undefined) this.#store.write(key, null, matchingRecord);
  }

  /** Returns whether a record of `side` at the stream time may have closed any windows. */
  isScanDue(side: Side, streamTime: number): boolean {
    const { value } = this.#scannedTo;
    const isDue = value === NO_TIMESTAMP || value + this.#waitMs[side] < streamTime;
    return isDue && this.#noScanUntil < streamTime;
  }

  /** Emits and removes the records whose windows `newest` has closed, one in each step. */
  *emitClosed(
    newest: StreamRecord,
    emit: (closed: UnmatchedRecord, newest: StreamRecord) => void,
  ): Steps {
    const closeTimes = { left: NO_TIMESTAMP, right: NO_TIMESTAMP };
    let openCount = 0;
    let oldest = Math.max(0, newest.timestamp);
    this.#scannedTo.value = NO_TIMESTAMP;

    for (const row of this.#store.scan({ from: int64(this.#oldestTimestamp) })) {
      const timestamp = (this.#scannedTo.value = int64At(row.key, 0));
      const side = sideOf(row);
      const values = valuesOf(row);
      if (
        Math.max(closeTimes.left, closeTimes.right) < NO_TIMESTAMP ||
        openCount === OPEN_COUNT_MAX
      )
        break;
      if (timestamp + this.#waitMs[side] >= newest.timestamp) {
        closeTimes[side] = Math.min(closeTimes[side], timestamp + this.#waitMs[side]);
        oldest = Math.min(oldest, timestamp);
        openCount += 1;
        // Java's scan ends one record after this point, which may be in the same row.
        if (values.length > 1 && Math.max(closeTimes.left, closeTimes.right) < NO_TIMESTAMP) break;
        continue;
      }

      const key = row.key.slice(9);
      for (const value of values) yield emit({ side, key, timestamp, value }, newest);
      this.#store.write(row.key, null, newest);
    }

    this.#oldestTimestamp = oldest;
    this.nextCloseTime = Math.min(closeTimes.left, closeTimes.right) + 1;
    if (openCount === OPEN_COUNT_MAX)
      this.#noScanUntil = Math.min(closeTimes.left, closeTimes.right);
  }

  #rowKey(side: Side, key: unknown, timestamp: number): Bytes {
    return int64(timestamp) + sideBytes[side] + this.#store.keys.encode(key);
  }
}

function sideOf({ key }: Row): Side {
  return key[8] === sideBytes.left ? "left" : "right";
}

function valuesOf(row: Row | undefined): Bytes[] {
  if (row === undefined) return [];
  const reader = new BytesReader(row.value.slice(1));
  return reader.list(() => reader.take(reader.int32()).slice(1));
}
