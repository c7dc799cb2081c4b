import { Rows } from "./rows.ts";

const TIME = 0;
const OFFSET = 1;
/** The interpolation error, in ms, of the rows that were dropped before this row. */
const ERROR = 2;
const ROWS_MAX = 72;
const SHAPE = { columns: 3, capacity: ROWS_MAX };
/** Burrow's rules need the last ten observations unchanged. */
const RECENT_ROWS = 10;

/**
 * The observed end offsets of a partition over time. Nothing is extrapolated.
 *
 * A full table drops the row that is best interpolated from its neighbours, so a steady or idle
 * period takes two rows however long it lasts. If no row is within the tolerance, the oldest is
 * dropped.
 */
export class EndOffsets {
  readonly #rows = new Rows(SHAPE);

  /** The time of the oldest observation, or undefined if there is none. */
  get sinceMs(): number | undefined {
    return this.#rows.length === 0 ? undefined : this.#rows.at(0, TIME);
  }

  /** The last ten end offsets, oldest first. */
  get recent(): number[] {
    const length = Math.min(RECENT_ROWS, this.#rows.length);
    return Array.from({ length }, (_, index) => this.#rows.at(index - length, OFFSET));
  }

  add({ timeMs, offset }: { timeMs: number; offset: number }, toleranceMs: number): void {
    const rows = this.#rows;
    // The log was truncated, or the clock was set back.
    while (rows.length > 0 && (rows.at(-1, OFFSET) > offset || rows.at(-1, TIME) >= timeMs))
      rows.remove(-1);
    if (rows.length === ROWS_MAX) this.#downsample(toleranceMs);
    rows.push(timeMs, offset, 0);
  }

  /** Returns when the record at an offset arrived, or undefined outside the observed range. */
  arrivalMs(offset: number): number | undefined {
    const after = this.#rows.firstAbove(OFFSET, offset);
    if (after === 0 || after === this.#rows.length) return undefined;
    return this.#timeBetween(after - 1, after, offset + 1);
  }

  /**
   * Returns the end offset at a time. Outside the observed range, returns the nearest observation.
   */
  at(timeMs: number): number {
    const rows = this.#rows;
    const after = rows.firstAbove(TIME, timeMs);
    if (after === 0) return rows.at(0, OFFSET);
    const before = after - 1;
    if (after === rows.length) return rows.at(before, OFFSET);
    const share = (timeMs - rows.at(before, TIME)) / (rows.at(after, TIME) - rows.at(before, TIME));
    return rows.at(before, OFFSET) + share * (rows.at(after, OFFSET) - rows.at(before, OFFSET));
  }

  /** Returns the records per second in the observed part of a span, or 0 if none was observed. */
  perSecond(fromMs: number, toMs: number): number {
    const rows = this.#rows;
    if (rows.length === 0) return 0;
    const spanMs = Math.min(toMs, rows.at(-1, TIME)) - Math.max(fromMs, rows.at(0, TIME));
    return spanMs <= 0 ? 0 : ((this.at(toMs) - this.at(fromMs)) * 1_000) / spanMs;
  }

  #timeBetween(before: number, after: number, offset: number): number {
    const rows = this.#rows;
    const share =
      (offset - rows.at(before, OFFSET)) / (rows.at(after, OFFSET) - rows.at(before, OFFSET));
    return rows.at(before, TIME) + share * (rows.at(after, TIME) - rows.at(before, TIME));
  }

  #downsample(toleranceMs: number): void {
    const rows = this.#rows;
    let best = 0;
    let leastErrorMs = toleranceMs;
    for (let row = 1; row < rows.length - RECENT_ROWS && leastErrorMs > 0; row += 1) {
      const isFlat = rows.at(row - 1, OFFSET) === rows.at(row + 1, OFFSET);
      const deviationMs = isFlat
        ? 0
        : this.#timeBetween(row - 1, row + 1, rows.at(row, OFFSET)) - rows.at(row, TIME);
      const errorMs =
        Math.abs(deviationMs) + Math.max(rows.at(row, ERROR), rows.at(row + 1, ERROR));
      if (errorMs >= leastErrorMs) continue;
      best = row;
      leastErrorMs = errorMs;
    }
    rows.set(best + 1, ERROR, Math.ceil(leastErrorMs));
    rows.remove(best);
  }
}
