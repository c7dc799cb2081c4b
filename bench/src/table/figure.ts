import { Spread } from "../measure/spread.ts";

/** The names under which contestants stand in a figure. */
export const OURS = "Naru";
export const OURS_AGAIN = "Naru again";
export const BEFORE = "Naru before";
export const KAFKA = "Kafka";
export const KAFKA_FLUSHING = "Kafka, flush.messages=1";
export const LIMIT = "the limit";

/** One quantity: the values of each contestant, a value a round. */
export class Figure {
  readonly #values = new Map<string, number[]>();

  /** The ratios of two figures, round by round. */
  static ratio(dividend: Figure, divisor: Figure): Figure {
    const ratios = new Figure();
    for (const [name, values] of dividend.#values) {
      for (const [round, value] of values.entries())
        ratios.add(name, value / divisor.#values.get(name)![round]!);
    }
    return ratios;
  }

  add(name: string, value: number): void {
    this.#values.set(name, [...(this.#values.get(name) ?? []), value]);
  }

  /** The values of these contestants together. Without any, the median is NaN. */
  of(...names: readonly string[]): Spread {
    const spread = new Spread();
    for (const value of names.flatMap((name) => this.#values.get(name) ?? [])) spread.add(value);
    return spread;
  }

  get ours(): Spread {
    return this.of(OURS, OURS_AGAIN);
  }
}
