import type { Email } from "./email.ts";

interface Stop {
  readonly topic: string;
  readonly atMs: number;
}

/** Records the topics that each email passes through, and its final outcome. */
export class Travels {
  readonly #stops = new Map<number, Stop[]>();
  readonly #ends = new Map<number, string>();
  readonly #expected: number;
  readonly #isOver = Promise.withResolvers<void>();

  constructor(expected: number) {
    this.#expected = expected;
  }

  /** Resolves when every email has been sent or dead-lettered. */
  get isOver(): Promise<void> {
    return this.#isOver.promise;
  }

  arrived({ id }: Email, topic: string): void {
    const stops = this.#stops.get(id) ?? [];
    this.#stops.set(id, [...stops, { topic, atMs: performance.now() }]);
  }

  ended({ id }: Email, end: string): void {
    this.#ends.set(id, end);
    if (this.#ends.size === this.#expected) this.#isOver.resolve();
  }

  /** Returns the number of emails per outcome. */
  count(): ReadonlyMap<string, number> {
    const counts = new Map<string, number>();
    for (const end of this.#ends.values()) counts.set(end, (counts.get(end) ?? 0) + 1);
    return counts;
  }

  /** Formats one line per delivery of an email, with the seconds since its first delivery. */
  draw(id: number): string {
    const stops = this.#stops.get(id) ?? [];
    const beganMs = stops[0]?.atMs ?? 0;
    const lines = stops.map(({ topic, atMs }, index) => {
      const seconds = ((atMs - beganMs) / 1_000).toFixed(1).padStart(5);
      const isLast = index === stops.length - 1;
      const arrow = index === 0 ? "" : `${"   ".repeat(index - 1)}└─▶ `;
      return `${seconds} s  ${arrow}${topic}${isLast ? `   ${this.#ends.get(id)}` : ""}`;
    });
    return lines.join("\n");
  }
}
