import type { InFlightRequest } from "./in-flight-request.ts";

/** Maximum number of in-flight requests per connection. */
export const PENDING_MAX = 1_000;

/**
 * Keeps the responses of one connection in request order.
 *
 * A request may start if no other is in flight, or if both it and the previous request are
 * pipelined. A response that completes early waits for all earlier responses.
 */
export class ResponseQueue {
  readonly #pending: InFlightRequest[] = [];

  get count(): number {
    return this.#pending.length;
  }

  mayBegin(isPipelined: boolean): boolean {
    const last = this.#pending.at(-1);
    if (last === undefined) return true;
    return isPipelined && last.pipelined && this.#pending.length < PENDING_MAX;
  }

  add(request: InFlightRequest): void {
    this.#pending.push(request);
  }

  /**
   * Marks a response as ready, and writes the ready responses at the head of the queue. Returns
   * whether any were written.
   */
  markReady(request: InFlightRequest, write: () => void): boolean {
    request.write = write;
    if (this.#pending[0] !== request) return false;
    while (this.#pending[0]?.write !== undefined) this.#pending.shift()!.write!();
    return true;
  }

  /** Abandons all pending requests when the connection closes. */
  abandonAll(): void {
    for (const request of this.#pending.splice(0)) request.abandon();
  }
}
