import { apiVersionsCall, SOFTWARE, type BrokerConnection } from "@naru/connection";
import { apis } from "@naru/protocol";

/** The time that a grown request should take at most. */
const TARGET_MS = 1_000;
/** Lowers the target, so that five requests in flight take half of `request.timeout.ms`. */
const TIMEOUT_FRACTION = 1 / 10;
/** A backlog ends when no batch has waited behind another for this long. */
const BACKLOG_GAP_MS = 1_000;
/** Below this round-trip time, growth saves a short burst only milliseconds. */
const LOW_LATENCY_MS = 10;
const SHORT_BURST_BYTES = 1_048_576;
/** Minimum time between two checks of whether share groups have been enabled. */
const SHARE_CHECK_INTERVAL_MS = 30_000;

/**
 * Decides up to which request size batches may grow on a connection.
 *
 * A batch that was sent cannot be split after a timeout, so each backlog starts with small batches,
 * and their response times show what the link can carry. If share groups are enabled, a short burst
 * to a nearby broker does not grow, because Apache Kafka sends a share consumer the whole batch for
 * each acquired record.
 */
export class GrowthBudget {
  readonly #connection: BrokerConnection;
  readonly #targetMs: number;
  #backlogSeenMs = -Infinity;
  #deliveredBytes = 0;
  #budgetBytes = 0;
  #hasShareGroups = false;
  #shareCheckAtMs = -Infinity;

  constructor(connection: BrokerConnection, requestTimeoutMs: number) {
    this.#connection = connection;
    this.#targetMs = Math.min(TARGET_MS, requestTimeoutMs * TIMEOUT_FRACTION);
  }

  /** Returns the budget of the next request. Called only while there is a backlog. */
  forBacklog(nowMs: number): number {
    if (nowMs - this.#backlogSeenMs > BACKLOG_GAP_MS) {
      this.#deliveredBytes = 0;
      this.#budgetBytes = 0;
      if (!this.#hasShareGroups) void this.#checkShareGroups(nowMs);
    }
    this.#backlogSeenMs = nowMs;

    const isShortBurst = this.#deliveredBytes < SHORT_BURST_BYTES;
    const isLowLatency = this.#connection.fastestResponseMs < LOW_LATENCY_MS;
    return this.#hasShareGroups && isShortBurst && isLowLatency ? 0 : this.#budgetBytes;
  }

  /** Records a response. `durationMs` is its time divided by the requests that were in flight. */
  recordResponse(bytes: number, durationMs: number): void {
    this.#deliveredBytes += bytes;

    // A prompt response is only a lower bound, because a small request measures the latency.
    const scaledBytes = (bytes * this.#targetMs) / Math.max(1, durationMs);
    const isWithinTarget = durationMs <= this.#targetMs;
    this.#budgetBytes = isWithinTarget ? Math.max(this.#budgetBytes, scaledBytes) : scaledBytes;
  }

  /**
   * Reads `share.version`, which the first share group of a single Naru node raises. The request
   * precedes the backlog's batches on the connection, so its response arrives before they can grow.
   */
  async #checkShareGroups(nowMs: number): Promise<void> {
    if (nowMs < this.#shareCheckAtMs || !this.#connection.versions.has(apis.ShareFetch.key)) return;
    this.#shareCheckAtMs = nowMs + SHARE_CHECK_INTERVAL_MS;

    try {
      const { finalizedFeatures } = await this.#connection.request(apiVersionsCall, SOFTWARE);
      this.#hasShareGroups = finalizedFeatures.some(
        ({ name, maxVersionLevel }) => name === "share.version" && maxVersionLevel > 0,
      );
    } catch {
      // The Produce requests on this connection report the failure.
    }
  }
}
