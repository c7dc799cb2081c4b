import { Rows } from "./rows.ts";

const TIME = 0;
const OFFSET = 1;
/** How far, in ms, the line from the row before may be from the rows that were dropped between. */
const ERROR = 2;
const ROWS_MAX = 72;
const SHAPE = { columns: 3, capacity: ROWS_MAX };
/** Burrow's rules ask for the last ten as they were seen. */
const RECENT_ROWS = 10;

/**
 * A partition's end offset over time, as the monitor saw it. Nothing is ever extrapolated.
 *
 * When the table is full, the row goes that its neighbours predict best: steady traffic and silence
 * take two rows however long they last. If every row matters, the oldest goes.
 */
export class EndOffsets {
  readonly #rows = new Rows(SHAPE);

  /** The time of the oldest observation; undefined without one. */
  get sinceMs(): number | undefined {
    return this.#rows.length === 0 ? undefined : this.#rows.at(0, TIME);
  }

  /** The last ten, oldest first. */
  get recent(): number[] {
    const length = Math.min(RECENT_ROWS, this.#rows.length);
    return Array.from({ length }, (_, index) => this.#rows.at(index - length, OFFSET));
  }

  add({ timeMs, offset }: { timeMs: number; offset: number }, toleranceMs: number): void {
    const rows = this.#rows;
    // The log was truncated, or the clock set back.
    while (rows.length > 0 && (rows.at(-1, OFFSET) > offset || rows.at(-1, TIME) >= timeMs))
      rows.remove(-1);
    if (rows.length === ROWS_MAX) this.#thin(toleranceMs);
    rows.push(timeMs, offset, 0);
  }

  /** When the record at an offset arrived; undefined outside of the observations. */
  arrivalMs(offset: number): number | undefined {
    const after = this.#rows.firstAbove(OFFSET, offset);
    if (after === 0 || after === this.#rows.length) return undefined;
    return this.#timeBetween(after - 1, after, offset + 1);
  }

  /** The end offset at a time; outside of the observations, the nearest of them. */
  at(timeMs: number): number {
    const rows = this.#rows;
    const after = rows.firstAbove(TIME, timeMs);
    if (after === 0) return rows.at(0, OFFSET);
    const before = after - 1;
    if (after === rows.length) return rows.at(before, OFFSET);
    const share = (timeMs - rows.at(before, TIME)) / (rows.at(after, TIME) - rows.at(before, TIME));
    return rows.at(before, OFFSET) + share * (rows.at(after, OFFSET) - rows.at(before, OFFSET));
  }

  /** Records a second in the observed part of a span; 0 when none of it was observed. */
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

  #thin(toleranceMs: number): void {
    const rows = this.#rows;
    let best = 0;
    let leastMs = toleranceMs;
    for (let row = 1; row < rows.length - RECENT_ROWS && leastMs > 0; row += 1) {
      const isFlat = rows.at(row - 1, OFFSET) === rows.at(row + 1, OFFSET);
      const offMs = isFlat
        ? 0
        : this.#timeBetween(row - 1, row + 1, rows.at(row, OFFSET)) - rows.at(row, TIME);
      const errorMs = Math.abs(offMs) + Math.max(rows.at(row, ERROR), rows.at(row + 1, ERROR));
      if (errorMs >= leastMs) continue;
      best = row;
      leastMs = errorMs;
    }
    rows.set(best + 1, ERROR, Math.ceil(leastMs));
    rows.remove(best);
  }
}
