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

  /** Formats as `median (min-max)`, with three significant digits. */
  toString(): string {
    if (this.#values.length === 0) return "-";
    const range = `${short(Math.min(...this.#values))}-${short(Math.max(...this.#values))}`;
    return `${short(this.median)} (${range})`;
  }
}

/** Formats a number with three significant digits. */
export function short(value: number): string {
  if (value === 0) return "0";
  const digits = Math.max(0, 2 - Math.floor(Math.log10(Math.abs(value))));
  const rounded = Number(value.toPrecision(3));
  return rounded.toLocaleString("en", {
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

/** Returns a percentile of the values. `share` is between 0 and 1. */
export function percentile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? Number.NaN;
}
