/**
 * The storage of a window or session store, with a Bloom filter of the record keys in each segment.
 * Most lookups of a join or of a new window find nothing, and then need no query.
 *
 * Invariant: a filter has the key of every row in its segment. It is created only for a segment
 * without rows, and all writes pass through this class, including those of restores and migrations.
 */
import { int64At, type Bytes } from "../bytes/bytes.ts";
import { BloomFilter } from "./bloom-filter.ts";
import type { KeyRange } from "./sorted-map.ts";
import type { Checkpoint, Row, Storage, Write } from "./storage.ts";

const SEGMENT_BYTES = 8;
const KEY_TERMINATOR = "\x00\x00";

export class FilteredStorage implements Storage {
  readonly deleteRange: Storage["deleteRange"];
  readonly afterCommit: Storage["afterCommit"];
  readonly openSpillFile: Storage["openSpillFile"];
  readonly #storage: Storage;
  /** By segment. null if the segment already had rows when it was first used. */
  readonly #filters = new Map<number, BloomFilter | null>();

  constructor(storage: Storage) {
    this.#storage = storage;
    this.deleteRange = storage.deleteRange?.bind(storage);
    this.afterCommit = storage.afterCommit?.bind(storage);
    this.openSpillFile = storage.openSpillFile?.bind(storage);
  }

  get checkpoint(): Checkpoint | undefined {
    return this.#storage.checkpoint;
  }

  get(key: Bytes): Row | undefined {
    return this.#isAbsent(key, headLengthOf(key)) ? undefined : this.#storage.get(key);
  }

  range(range: KeyRange): Iterable<Row> {
    const { from, to } = range;
    const headLength = headLengthOf(from);
    const hasOneKey = to?.startsWith(from.slice(0, headLength)) === true;
    return hasOneKey && this.#isAbsent(from, headLength) ? [] : this.#storage.range(range);
  }

  write(write: Write): void {
    const headLength = write.value === null ? 0 : headLengthOf(write.key);
    if (headLength > 0) this.#filterOf(write.key)?.add(write.key, headLength);
    this.#storage.write(write);
  }

  commit(checkpoint: Checkpoint): void {
    this.#storage.commit(checkpoint);
  }

  clear(): void {
    this.#storage.clear();
    this.#filters.clear();
  }

  close(): void {
    this.#storage.close();
  }

  /** Frees the filters of expired segments. */
  forgetBefore(firstLiveSegment: number): void {
    for (const segment of this.#filters.keys())
      if (segment < firstLiveSegment) this.#filters.delete(segment);
  }

  #isAbsent(key: Bytes, headLength: number): boolean {
    return headLength > 0 && this.#filterOf(key)?.mayHave(key, headLength) === false;
  }

  #filterOf(key: Bytes): BloomFilter | null {
    const segment = int64At(key, 0);
    let filter = this.#filters.get(segment);
    if (filter !== undefined) return filter;

    const prefix = key.slice(0, SEGMENT_BYTES);
    const [row] = this.#storage.range({ from: prefix });
    filter = row?.key.startsWith(prefix) === true ? null : new BloomFilter();
    this.#filters.set(segment, filter);
    return filter;
  }
}

/** Returns the size of the segment and the record key in a row key, or 0 if it lacks them. */
function headLengthOf(key: Bytes): number {
  const at = key.indexOf(KEY_TERMINATOR, SEGMENT_BYTES);
  return at < 0 ? 0 : at + KEY_TERMINATOR.length;
}
