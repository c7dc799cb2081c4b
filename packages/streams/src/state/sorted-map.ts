import type { Bytes } from "../bytes/bytes.ts";

/** The keys from `from` (inclusive) to `to` (exclusive, or unbounded if undefined). */
export interface KeyRange {
  readonly from: Bytes;
  readonly to?: Bytes | undefined;
}

/** A run of keys is split at twice this length, so that an insert shifts few keys. */
const RUN_LENGTH = 256;

/** A Map that can be iterated in key order. The order is maintained from the first `range` call. */
export class SortedMap<Value> {
  readonly #values = new Map<Bytes, Value>();
  /** All keys in order, split into non-empty runs. */
  #runs: Bytes[][] | undefined;

  /** `sortsEagerly` maintains the order from the start, so that no `range` call sorts all keys. */
  constructor({ sortsEagerly = false } = {}) {
    if (sortsEagerly) this.#runs = [];
  }

  get size(): number {
    return this.#values.size;
  }

  /** Whether `range` needs no sort. */
  get isSorted(): boolean {
    return this.#runs !== undefined;
  }

  get(key: Bytes): Value | undefined {
    return this.#values.get(key);
  }

  /** Returns the values, not sorted by key. */
  values(): Iterable<Value> {
    return this.#values.values();
  }

  set(key: Bytes, value: Value): void {
    const runs = this.#runs;
    if (runs?.length === 0) runs.push([key]);
    else if (runs !== undefined && !this.#values.has(key)) {
      const [runIndex, index] = locate(runs, key);
      const run = runs[runIndex]!;
      run.splice(index, 0, key);
      if (run.length >= 2 * RUN_LENGTH) runs.splice(runIndex + 1, 0, run.splice(RUN_LENGTH));
    }
    this.#values.set(key, value);
  }

  delete(key: Bytes): void {
    const runs = this.#runs;
    if (!this.#values.delete(key) || runs === undefined) return;
    const [runIndex, index] = locate(runs, key);
    if (runs[runIndex]!.length === 1) runs.splice(runIndex, 1);
    else runs[runIndex]!.splice(index, 1);
  }

  /** The map must not change while the result is read. */
  *range({ from, to }: KeyRange): Generator<Value, void> {
    if (this.size === 0) return;
    const runs = (this.#runs ??= runsOf([...this.#values.keys()].sort()));
    let [runIndex, index] = locate(runs, from);
    for (; runIndex < runs.length; runIndex += 1, index = 0) {
      for (const run = runs[runIndex]!; index < run.length; index += 1) {
        const key = run[index]!;
        if (to !== undefined && key >= to) return;
        yield this.#values.get(key)!;
      }
    }
  }
}

function runsOf(keys: readonly Bytes[]): Bytes[][] {
  const length = Math.ceil(keys.length / RUN_LENGTH);
  return Array.from({ length }, (_, at) => keys.slice(at * RUN_LENGTH, (at + 1) * RUN_LENGTH));
}

/** Returns the position of a key, or its insertion point. */
function locate(runs: readonly Bytes[][], key: Bytes): [runIndex: number, index: number] {
  const runIndex = firstIndex(runs.length - 1, (at) => runs[at]!.at(-1)! >= key);
  const run = runs[runIndex]!;
  return [runIndex, firstIndex(run.length, (at) => run[at]! >= key)];
}

function firstIndex(count: number, predicate: (index: number) => boolean): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (predicate(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
