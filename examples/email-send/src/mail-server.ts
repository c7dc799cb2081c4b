import type { Email } from "./email.ts";

const REQUESTS_PER_SECOND = 100;

type Response = { status: 200 } | { status: 429; retryAfterMs: number };

/**
 * A fake mail server with a rate limit. One domain fails the first two attempts, and another always
 * fails.
 */
export class MailServer {
  /** The number of requests that exceeded the rate limit. */
  refusedCount = 0;
  readonly #attempts = new Map<number, number>();
  #requestsMs: number[] = [];

  async send({ id, to }: Email): Promise<Response> {
    const nowMs = performance.now();
    this.#requestsMs = this.#requestsMs.filter((timeMs) => timeMs > nowMs - 1_000);
    if (this.#requestsMs.length >= REQUESTS_PER_SECOND) {
      this.refusedCount += 1;
      return { status: 429, retryAfterMs: 1_000 };
    }
    this.#requestsMs.push(nowMs);

    const attempts = (this.#attempts.get(id) ?? 0) + 1;
    this.#attempts.set(id, attempts);
    if (to.endsWith("@busy.example") && attempts <= 2) throw new Error("busy.example is busy");
    if (to.endsWith("@gone.example")) throw new Error("there is no gone.example");
    return { status: 200 };
  }
}
