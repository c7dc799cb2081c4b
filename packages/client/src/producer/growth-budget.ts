/** The time that a grown request should take at most. */
const TARGET_MS = 1_000;
/** Lowers the target, so that five requests in flight take half of `request.timeout.ms`. */
const TIMEOUT_FRACTION = 1 / 10;
/** A backlog ends when no batch has waited behind another for this long. */
const BACKLOG_GAP_MS = 1_000;
/** Below this round-trip time, growth saves a short burst only milliseconds. */
const NEARBY_MS = 10;
const SHORT_BURST_BYTES = 1_048_576;

/**
 * Decides up to which request size batches may grow on a connection.
 *
 * A batch that was sent cannot be split after a timeout, so each backlog starts with small batches,
 * and their response times show what the link can carry. A short burst to a nearby broker does not
 * grow, because Apache Kafka sends a share consumer the whole batch for each acquired record.
 */
export class GrowthBudget {
  readonly #connection: { readonly fastestResponseMs: number };
  readonly #targetMs: number;
  #backlogSeenMs = -Infinity;
  #deliveredBytes = 0;
  #budgetBytes = 0;

  constructor(connection: { readonly fastestResponseMs: number }, requestTimeoutMs: number) {
    this.#connection = connection;
    this.#targetMs = Math.min(TARGET_MS, requestTimeoutMs * TIMEOUT_FRACTION);
  }

  /** Returns the budget of the next request. Called only while there is a backlog. */
  forBacklog(nowMs: number): number {
    if (nowMs - this.#backlogSeenMs > BACKLOG_GAP_MS) {
      this.#deliveredBytes = 0;
      this.#budgetBytes = 0;
    }
    this.#backlogSeenMs = nowMs;

    const isNearby = this.#connection.fastestResponseMs < NEARBY_MS;
    return isNearby && this.#deliveredBytes < SHORT_BURST_BYTES ? 0 : this.#budgetBytes;
  }

  /** Records a response. `durationMs` is its time divided by the requests that were in flight. */
  responded(bytes: number, durationMs: number): void {
    this.#deliveredBytes += bytes;

    // A prompt response is only a lower bound, because a small request measures the latency.
    const scaledBytes = (bytes * this.#targetMs) / Math.max(1, durationMs);
    const isPrompt = durationMs <= this.#targetMs;
    this.#budgetBytes = isPrompt ? Math.max(this.#budgetBytes, scaledBytes) : scaledBytes;
  }
}
