import type { Email } from "./email.ts";

interface Delivery {
  readonly topic: string;
  readonly atMs: number;
}

/** Records the topics that each email passes through, and its final outcome. */
export class DeliveryLog {
  readonly #deliveries = new Map<number, Delivery[]>();
  readonly #ends = new Map<number, string>();
  readonly #expected: number;
  readonly #finished = Promise.withResolvers<void>();

  constructor(expected: number) {
    this.#expected = expected;
  }

  /** Resolves when every email has been sent or dead-lettered. */
  get finished(): Promise<void> {
    return this.#finished.promise;
  }

  arrived({ id }: Email, topic: string): void {
    const deliveries = this.#deliveries.get(id) ?? [];
    this.#deliveries.set(id, [...deliveries, { topic, atMs: performance.now() }]);
  }

  ended({ id }: Email, end: string): void {
    this.#ends.set(id, end);
    if (this.#ends.size === this.#expected) this.#finished.resolve();
  }

  /** Returns the number of emails per outcome. */
  count(): ReadonlyMap<string, number> {
    const counts = new Map<string, number>();
    for (const end of this.#ends.values()) counts.set(end, (counts.get(end) ?? 0) + 1);
    return counts;
  }

  /** Formats one line per delivery of an email, with the seconds since its first delivery. */
  draw(id: number): string {
    const deliveries = this.#deliveries.get(id) ?? [];
    const beganMs = deliveries[0]?.atMs ?? 0;
    const lines = deliveries.map(({ topic, atMs }, index) => {
      const seconds = ((atMs - beganMs) / 1_000).toFixed(1).padStart(5);
      const isLast = index === deliveries.length - 1;
      const arrow = index === 0 ? "" : `${"   ".repeat(index - 1)}└─▶ `;
      return `${seconds} s  ${arrow}${topic}${isLast ? `   ${this.#ends.get(id)}` : ""}`;
    });
    return lines.join("\n");
  }
}
