/**
 * The records of a left or outer join that have no partner yet, in the store that both sides share.
 *
 *   key     timestamp(8)  side(1)  key                     side: 01 left, 00 right
 *   value   01  count(4) { length(4)  side(1)  value }     Java's ListSerde
 */
import { BytesReader } from "../bytes/bytes-reader.ts";
import { int32, int64, int64At, sized, type Bytes } from "../bytes/bytes.ts";
import type { Row } from "../state/storage.ts";
import type { Store } from "../state/store.ts";
import type { Mark } from "../state/task-marks.ts";
import type { StreamRecord } from "../stream-record.ts";
import type { TaskContext } from "./node-context.ts";

export type Side = "left" | "right";

export interface Unmatched {
  readonly side: Side;
  readonly key: unknown;
  readonly timestamp: number;
  readonly value: Bytes;
}

const sideBytes = { left: "\x01", right: "\x00" };
const NONE = Number.MAX_SAFE_INTEGER;
/** Java walks over all open records, and therefore at most once a second. This walk is bounded. */
const OPEN_COUNT_MAX = 64;

export class UnmatchedRecords {
  readonly #store: Store;
  /** How long behind its timestamp a record of each side waits, grace included. */
  readonly #waitMs: Readonly<Record<Side, number>>;
  /** As in Java, the next walk comes when the record at which the last one ended is due. */
  readonly #walkedTo: Mark;
  /** No record is older than this: a walk need not pass the deletions before it. */
  #oldest = 0;
  /** After a walk that met its bound: the stream time at which the first record closes. */
  #restsUntil = -1;

  constructor(task: TaskContext, storeName: string, waitMs: Readonly<Record<Side, number>>) {
    this.#store = task.store(storeName);
    this.#waitMs = waitMs;
    this.#walkedTo = task.mark(`${storeName} walk`, this.#store.nextOffset === 0 ? NONE : -1);
  }

  add(side: Side, record: StreamRecord, value: Bytes): void {
    const { timestamp } = record;
    const key = this.#rowKey(side, record.key, timestamp);
    const values = [...valuesOf(this.#store.row(key)), value];
    const list = values.map((each) => sized(sideBytes[side] + each)).join("");
    this.#store.write(key, `\x01${int32(values.length)}${list}`, record);
    this.#walkedTo.value = Math.min(this.#walkedTo.value, timestamp);
    this.#oldest = Math.min(this.#oldest, timestamp);
    this.#restsUntil = Math.min(this.#restsUntil, timestamp + this.#waitMs[side]);
  }

  /** The records of a side at `timestamp` have found this partner. */
  matched(side: Side, timestamp: number, partner: StreamRecord): void {
    const key = this.#rowKey(side, partner.key, timestamp);
    if (this.#store.row(key) !== undefined) this.#store.write(key, null, partner);
  }

  /**
   * Takes out the records whose windows are closed by `newest`, a record of `side` at stream time.
   */
  *takeClosed(side: Side, newest: StreamRecord): Generator<Unmatched, void> {
    const { value } = this.#walkedTo;
    const isDue = value === NONE || value + this.#waitMs[side] < newest.timestamp;
    if (isDue && this.#restsUntil < newest.timestamp) yield* this.#walk(newest);
  }

  *#walk(newest: StreamRecord): Generator<Unmatched, void> {
    const closes = { left: NONE, right: NONE };
    let openCount = 0;
    let oldest = newest.timestamp;
    this.#walkedTo.value = NONE;
    for (const row of this.#store.scan({ from: int64(this.#oldest) })) {
      const timestamp = (this.#walkedTo.value = int64At(row.key, 0));
      const side = row.key[8] === sideBytes.left ? "left" : "right";
      const values = valuesOf(row);
      if (Math.max(closes.left, closes.right) < NONE || openCount === OPEN_COUNT_MAX) break;
      if (timestamp + this.#waitMs[side] >= newest.timestamp) {
        closes[side] = Math.min(closes[side], timestamp + this.#waitMs[side]);
        oldest = Math.min(oldest, timestamp);
        openCount += 1;
        // Java's walk ends one record behind this point, which may lie in the same row.
        if (values.length > 1 && Math.max(closes.left, closes.right) < NONE) break;
        continue;
      }
      const key = this.#store.keys.decode(row.key.slice(9));
      for (const value of values) yield { side, key, timestamp, value };
      this.#store.write(row.key, null, newest);
    }
    this.#oldest = oldest;
    if (openCount === OPEN_COUNT_MAX) this.#restsUntil = Math.min(closes.left, closes.right);
  }

  #rowKey(side: Side, key: unknown, timestamp: number): Bytes {
    return int64(timestamp) + sideBytes[side] + this.#store.keys.encode(key);
  }
}

function valuesOf(row: Row | undefined): Bytes[] {
  if (row === undefined) return [];
  const reader = new BytesReader(row.value.slice(1));
  return reader.list(() => reader.take(reader.int32()).slice(1));
}
