// Decides whether a record may start, so that the offset metadata fits whichever records complete.
//
//   offsets      0 1 2 3 4 5 6 7 8 9      s: started    x: processed    .: waiting
//   records     |s|x x x|. .|s|s|x x|     |: a boundary
//
// Each processed range and each started record has a boundary at both ends. Until another record
// starts, the runs of every commit end at some of these boundaries. Joining two runs never makes
// their varints longer, so the varints of the distances between all boundaries are an upper bound.
import {
  METADATA_BYTES,
  METADATA_SPAN,
  METADATA_SPAN_WITHOUT_BASE,
  varintBytes,
  type OffsetRange,
} from "@naru/client/parts";

/** Two new boundaries add at most two varints. */
const START_BYTES_MAX = 2 * varintBytes(Number.MAX_SAFE_INTEGER);
/** Only records before the last boundary may use the rest, because completing them frees space. */
const ADVANCING_BYTES_MAX = METADATA_BYTES - 48;

export class MetadataBudget {
  /** The space that the positions of isolated keys take. */
  keyTableBytes = 0;
  /** Sorted offsets. The first is not after the first unprocessed record. */
  readonly #boundaries: number[];
  readonly #inheritedEnd: number;
  #bytes = 0;

  constructor(offset: number, processedRanges: readonly OffsetRange[]) {
    this.#boundaries = [offset];
    this.#inheritedEnd = processedRanges.at(-1)?.to ?? offset;
    for (const { from, to } of processedRanges) this.reserve(from, to);
  }

  /** Returns whether these offsets may start while `firstOffset` is the first unprocessed one. */
  allows(from: number, to: number, firstOffset: number): boolean {
    const bytes = this.#bytes + this.keyTableBytes;
    if (bytes + START_BYTES_MAX <= ADVANCING_BYTES_MAX) return true;

    const lastBoundary = this.#boundaries.at(-1)!;
    const end = Math.max(to, lastBoundary);
    // An earlier release may have filled the space of the base offset.
    const spanMax = end === this.#inheritedEnd ? METADATA_SPAN_WITHOUT_BASE : METADATA_SPAN;
    if (end - firstOffset <= spanMax - 8 * this.keyTableBytes) return true;

    // Mark: the offset metadata is nearly full
    const addedBytes = this.#addedBytes(from, to);
    const bytesMax = to > lastBoundary ? ADVANCING_BYTES_MAX : METADATA_BYTES;
    return addedBytes <= 0 || bytes + addedBytes <= bytesMax;
  }

  /** Returns whether the metadata would fit with this progress, and a key table of this size. */
  wouldFit(offset: number, processedRanges: readonly OffsetRange[], tableBytes: number): boolean {
    const copy = new MetadataBudget(this.#boundaries[0]!, []);
    for (const boundary of this.#boundaries) copy.#insert(boundary);
    copy.release(undefined, offset);
    for (const { from, to } of processedRanges) copy.release(from, to);

    const bitmapBytes = (copy.#boundaries.at(-1)! - offset) / 8;
    return Math.min(copy.#bytes, bitmapBytes) + tableBytes <= METADATA_BYTES;
  }

  /** Reserves space for a range that may be processed. */
  reserve(from: number, to: number): void {
    this.#insert(from);
    this.#insert(to);
  }

  /** Frees the space within a processed range. Without `from`, the range has no lower end. */
  release(from: number | undefined, to: number): void {
    const first = from === undefined ? 0 : this.#insert(from) + 1;
    const last = this.#insert(to);
    if (first >= last) return;

    const boundaries = this.#boundaries;
    for (let index = Math.max(1, first); index <= last; index += 1)
      this.#bytes -= runBytes(boundaries[index - 1], boundaries[index]);
    this.#bytes += runBytes(from, to);
    boundaries.splice(first, last - first);
  }

  /** Adds a boundary unless it exists, and returns its index. */
  #insert(offset: number): number {
    const boundaries = this.#boundaries;
    const index = this.#indexOf(offset);
    if (boundaries[index] === offset) return index;

    this.#bytes += splitBytes(boundaries[index - 1], offset, boundaries[index]);
    if (index === boundaries.length) boundaries.push(offset);
    else boundaries.splice(index, 0, offset);
    return index;
  }

  #addedBytes(from: number, to: number): number {
    const boundaries = this.#boundaries;
    const [fromIndex, toIndex] = [this.#indexOf(from), this.#indexOf(to)];
    return (
      splitBytes(boundaries[fromIndex - 1], from, boundaries[fromIndex]) +
      splitBytes(Math.max(from, boundaries[toIndex - 1]!), to, boundaries[toIndex])
    );
  }

  /** Returns the index of the first boundary at or after an offset. */
  #indexOf(offset: number): number {
    let low = 0;
    for (let high = this.#boundaries.length; low < high;) {
      const middle = (low + high) >>> 1;
      if (this.#boundaries[middle]! < offset) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** Returns the bytes that a boundary adds between its neighbors. */
function splitBytes(before: number | undefined, offset: number, after: number | undefined): number {
  return runBytes(before, offset) + runBytes(offset, after) - runBytes(before, after);
}

function runBytes(from: number | undefined, to: number | undefined): number {
  return from === undefined || to === undefined || from === to ? 0 : varintBytes(to - from);
}
