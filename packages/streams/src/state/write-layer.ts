import { successor, type Bytes } from "../bytes/bytes.ts";
import { SortedMap, type KeyRange } from "./sorted-map.ts";
import { isRow, type Row, type Write } from "./storage.ts";

/** The overhead per entry in addition to its key and value, similar to that of Java's cache. */
const ENTRY_BYTES = 64;
const PAGE_ROWS_MAX = 512;

/** In-memory writes that shadow the rows of a lower layer. */
export class WriteLayer<Entry extends Write> extends SortedMap<Entry> {
  sizeBytes = 0;
  /** How often `overlay` has passed over a delete. */
  skippedDeleteCount = 0;

  put(entry: Entry): void {
    this.sizeBytes += sizeOf(entry) - sizeOf(this.get(entry.key));
    this.set(entry.key, entry);
  }

  override delete(key: Bytes): void {
    const entry = this.get(key);
    if (entry === undefined) return;
    this.sizeBytes -= sizeOf(entry);
    super.delete(key);
  }

  /** The rows of `lowerRows` in a range, with these writes applied. */
  overlay(lowerRows: Iterable<Row>, range: KeyRange): Iterable<Row> {
    return this.size === 0 ? lowerRows : this.#merge(this.range(range), lowerRows);
  }

  *#merge(writes: Iterator<Write, void>, lowerRows: Iterable<Row>): Generator<Row, void> {
    let next = writes.next();
    for (const row of lowerRows) {
      let isHidden = false;
      for (; next.done !== true && next.value.key <= row.key; next = writes.next()) {
        isHidden = next.value.key === row.key;
        if (isRow(next.value)) yield next.value;
        else this.skippedDeleteCount += 1;
      }
      if (!isHidden) yield row;
    }

    for (; next.done !== true; next = writes.next()) {
      if (isRow(next.value)) yield next.value;
      else this.skippedDeleteCount += 1;
    }
  }
}

/** Returns the first `count` rows. */
export function firstRows(rows: Iterable<Row>, count = PAGE_ROWS_MAX): Row[] {
  const page: Row[] = [];
  for (const row of rows) if (page.push(row) === count) break;
  return page;
}

/** Reads a range in growing pages, so that the caller can write during iteration or stop early. */
export function* readInPages(
  read: (range: KeyRange, count: number) => Row[],
  { from, to }: KeyRange,
): Generator<Row, void> {
  for (let count = 8; ; count = Math.min(count * 4, PAGE_ROWS_MAX)) {
    const page = read({ from, to }, count);
    yield* page;
    if (page.length < count) return;
    from = successor(page.at(-1)!.key);
  }
}

/** Returns the approximate size of a write in memory. */
export function sizeOf(write: Write | undefined): number {
  return write === undefined ? 0 : ENTRY_BYTES + write.key.length + (write.value?.length ?? 0);
}
