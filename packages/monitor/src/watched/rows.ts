/** 64 KiB. A slab is freed when the last of its tables is. */
const SLAB_NUMBERS = 8_192;
let slab = new Float64Array(0);
let slabUsed = 0;

/**
 * A small table of numbers, oldest row first, that drops its oldest row when it is full. A large
 * cluster has 200,000 of them, so they share slabs outside the heap that the collector walks.
 */
export class Rows {
  length = 0;
  readonly #numbers: Float64Array;
  readonly #start: number;
  readonly #columns: number;
  readonly #capacity: number;

  constructor({ columns, capacity }: { readonly columns: number; readonly capacity: number }) {
    if (slabUsed + columns * capacity > slab.length) {
      slab = new Float64Array(SLAB_NUMBERS);
      slabUsed = 0;
    }
    this.#numbers = slab;
    this.#start = slabUsed;
    this.#columns = columns;
    this.#capacity = capacity;
    slabUsed += columns * capacity;
  }

  /** A negative row counts from the end. The row must exist. */
  at(row: number, column: number): number {
    return this.#numbers[this.#place(row) + column]!;
  }

  set(row: number, column: number, value: number): void {
    this.#numbers[this.#place(row) + column] = value;
  }

  push(...row: number[]): void {
    if (this.length === this.#capacity) this.remove(0);
    for (let column = 0; column < row.length; column += 1)
      this.set(this.length, column, row[column]!);
    this.length += 1;
  }

  remove(row: number): void {
    const at = this.#place(row);
    this.#numbers.copyWithin(at, at + this.#columns, this.#place(this.length));
    this.length -= 1;
  }

  /**
   * The first row with more than `value` in a column that never falls; `length` if there is none.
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

  #place(row: number): number {
    return this.#start + (row < 0 ? this.length + row : row) * this.#columns;
  }
}
