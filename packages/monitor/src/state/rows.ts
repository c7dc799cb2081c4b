/** 64 KiB. A slab is freed together with its last table. */
const SLAB_NUMBERS = 16_384;
/** Origins are multiples of this, so that a 32-bit origin can cover every safe integer. */
const ORIGIN_UNIT = 2 ** 24;
interface Shape {
  readonly columns: number;
  readonly capacity: number;
}

/** Holds tables of one shape, so that each table need not store its shape. */
interface Slab extends Shape {
  readonly numbers: Int32Array;
  usedCount: number;
}

const openSlabs = new WeakMap<Shape, Slab>();

/**
 * A small table of integers, oldest row first, that drops its oldest row when full. A large cluster
 * has 200,000 of them, so they share slabs outside the garbage-collected heap.
 *
 *   ┌─────────┬───────┬───────┬─ ─ ─
 *   │ origins │ row 0 │ row 1 │        32 bits per cell: the distance from its column's origin
 *   └─────────┴───────┴───────┴─ ─ ─
 *
 * Rows more than 2^31 from the newest (24 days, or two billion records) may be dropped.
 */
export class Rows {
  length = 0;
  readonly #slab: Slab;
  readonly #start: number;

  /** Tables that are given the same `shape` object share a slab. */
  constructor(shape: Shape) {
    const { columns, capacity } = shape;
    const count = columns * (capacity + 1);
    let slab = openSlabs.get(shape);
    if (slab === undefined || slab.usedCount + count > SLAB_NUMBERS) {
      slab = { columns, capacity, numbers: new Int32Array(SLAB_NUMBERS), usedCount: 0 };
      openSlabs.set(shape, slab);
    }
    this.#slab = slab;
    this.#start = slab.usedCount;
    slab.usedCount += count;
  }

  /** Returns a cell. A negative row counts from the end. The row must exist. */
  at(row: number, column: number): number {
    return this.#origin(column) + this.#slab.numbers[this.#rowStart(row) + column]!;
  }

  /** Sets a cell. The value must be within 2^31 of its column's origin. */
  set(row: number, column: number, value: number): void {
    this.#slab.numbers[this.#rowStart(row) + column] = value - this.#origin(column);
  }

  push(...row: number[]): void {
    if (!this.#fits(row)) this.#moveOrigins(row);
    if (this.length === this.#slab.capacity) this.remove(0);
    for (let column = 0; column < row.length; column += 1)
      this.set(this.length, column, row[column]!);
    this.length += 1;
  }

  remove(row: number): void {
    const at = this.#rowStart(row);
    this.#slab.numbers.copyWithin(at, at + this.#slab.columns, this.#rowStart(this.length));
    this.length -= 1;
  }

  /**
   * Returns the first row above `value` in a non-decreasing column, or `length` if there is none.
   */
  firstAbove(column: number, value: number): number {
    let low = 0;
    let high = this.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.at(middle, column) > value) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  #fits(row: readonly number[]): boolean {
    return row.every((value, column) => Math.abs(value - this.#origin(column)) < 2 ** 31);
  }

  #moveOrigins(to: readonly number[]): void {
    const rows: number[][] = [];
    for (let row = 0; row < this.length; row += 1)
      rows.push(to.map((_, column) => this.at(row, column)));
    this.#slab.numbers.set(
      to.map((value) => value / ORIGIN_UNIT),
      this.#start,
    );
    this.length = 0;
    for (const row of rows.slice(rows.findLastIndex((each) => !this.#fits(each)) + 1))
      this.push(...row);
  }

  #origin(column: number): number {
    return this.#slab.numbers[this.#start + column]! * ORIGIN_UNIT;
  }

  #rowStart(row: number): number {
    return this.#start + (1 + (row < 0 ? this.length + row : row)) * this.#slab.columns;
  }
}
