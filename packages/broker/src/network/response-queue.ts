import type { InFlightRequest } from "./in-flight-request.ts";

/** Requests of one connection that may be under way at once. */
export const PENDING_MAX = 1_000;

/**
 * Keeps the responses of one connection in the order of its requests.
 *
 * A request begins when no other is under way, or when both it and the one before are pipelined. A
 * response that is ready too early waits for its turn.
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

  begin(request: InFlightRequest): void {
    this.#pending.push(request);
  }

  /**
   * Notes that a response is ready, and writes all responses whose turn it is. Returns whether
   * there were any.
   */
  ready(request: InFlightRequest, write: () => void): boolean {
    request.write = write;
    if (this.#pending[0] !== request) return false;
    while (this.#pending[0]?.write !== undefined) this.#pending.shift()!.write!();
    return true;
  }

  /** The connection is gone. */
  abandonAll(): void {
    for (const request of this.#pending.splice(0)) request.abandon();
  }
}
