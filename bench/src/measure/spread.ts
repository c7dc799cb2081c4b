/** The median and range of one metric, rounded to three significant digits. */
export type Summary = readonly [median: number, min: number, max: number];

/** The values of one metric across all rounds. */
export class Spread {
  readonly #values: number[] = [];

  add(value: number): void {
    this.#values.push(value);
  }

  get median(): number {
    const sorted = this.#values.toSorted((a, b) => a - b);
    const middle = sorted.length >> 1;
    const upper = sorted[middle] ?? Number.NaN;
    return sorted.length % 2 === 1 ? upper : (sorted[middle - 1]! + upper) / 2;
  }

  /** Undefined if there are no values. */
  get summary(): Summary | undefined {
    if (this.#values.length === 0) return undefined;
    const values = this.#values;
    return [rounded(this.median), rounded(Math.min(...values)), rounded(Math.max(...values))];
  }

  /** Formats as `median (min-max)`. */
  toString(): string {
    if (this.summary === undefined) return "-";
    const [median, min, max] = this.summary.map(formatNumber);
    return `${median} (${min}-${max})`;
  }
}

function rounded(value: number): number {
  return Number(value.toPrecision(3));
}

/** Formats a number with three significant digits. */
export function formatNumber(value: number): string {
  if (value === 0) return "0";
  const digits = Math.max(0, 2 - Math.floor(Math.log10(Math.abs(value))));
  return rounded(value).toLocaleString("en", {
    minimumFractionDigits: Math.min(digits, 3),
    maximumFractionDigits: Math.min(digits, 3),
  });
}

/** A map that creates a Spread on the first access to each key. */
export class Spreads {
  readonly #byKey = new Map<string, Spread>();

  of(...key: readonly string[]): Spread {
    const joined = key.join("\n");
    const found = this.#byKey.get(joined) ?? new Spread();
    this.#byKey.set(joined, found);
    return found;
  }
}

/** Returns a percentile of the values. `fraction` is between 0 and 1. */
export function percentile(values: readonly number[], fraction: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * fraction))] ?? Number.NaN;
}
