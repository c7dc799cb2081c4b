import { CONTROL } from "../measure/report.ts";
import { Spread } from "../measure/spread.ts";

/** The contestant names that are used as keys in a Figure. */
export const NARU = "Naru";
export const NARU_CONTROL = CONTROL;
export const BASELINE = "Naru before";
export const KAFKA = "Kafka";
export const KAFKA_FLUSHING = "Kafka, flush.messages=1";
export const UPPER_BOUND = "the limit";

/** One metric, with one value per contestant and round. */
export class Figure {
  readonly #values = new Map<string, number[]>();

  /** Divides one figure by another, round by round. */
  static ratio(dividend: Figure, divisor: Figure): Figure {
    const ratios = new Figure();
    for (const [name, values] of dividend.#values) {
      for (const [round, value] of values.entries())
        ratios.add(name, value / divisor.#values.get(name)![round]!);
    }
    return ratios;
  }

  /** Takes each contestant's values from the figure in which its median is highest. */
  static highest(figures: readonly Figure[], names: readonly string[]): Figure {
    const highest = new Figure();
    for (const name of names) {
      const [top] = figures
        .filter((figure) => figure.#values.has(name))
        .toSorted((a, b) => b.of(name).median - a.of(name).median);
      if (top !== undefined) highest.#values.set(name, top.#values.get(name)!);
    }
    return highest;
  }

  add(name: string, value: number): void {
    this.#values.set(name, [...(this.#values.get(name) ?? []), value]);
  }

  /** Returns the combined values of the named contestants. The median is NaN if there are none. */
  of(...names: readonly string[]): Spread {
    const spread = new Spread();
    for (const value of names.flatMap((name) => this.#values.get(name) ?? [])) spread.add(value);
    return spread;
  }

  get contestants(): string[] {
    return [...this.#values.keys()];
  }

  get naru(): Spread {
    return this.of(NARU, NARU_CONTROL);
  }
}
