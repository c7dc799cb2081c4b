import type { Kafka } from "@naru/client";
import { messageOf } from "@naru/runtime";
import { isTooLarge } from "@naru/client/parts";
import { ForwardingProducer, hasCode, tooLargeAdvice } from "./forwarding-producer.ts";
import type { Copy, Delivery } from "./delivery.ts";
import type { Verdict } from "./work-queue.ts";

/** The delay after the producer's own retries have expired (`delivery.timeout.ms`, two minutes). */
const RETRY_BACKOFF_MS = 1_000;
/** A copy that is too large waits for an operator, and each attempt compresses it again. */
const TOO_LARGE_BACKOFF_MS = 10_000;
/** Minimum interval between log messages about a topic that rejects records. */
const LOG_INTERVAL_MS = 30_000;

/** Writes copies of failed records to retry and dead-letter topics, with retries. */
export class ForwardingWriter {
  readonly #kafka: Kafka;
  /** When each topic may next be logged, in monotonic milliseconds. */
  readonly #nextLogAtMs = new Map<string, number>();
  readonly #producer: ForwardingProducer;

  constructor(kafka: Kafka) {
    this.#kafka = kafka;
    this.#producer = new ForwardingProducer(kafka);
  }

  /**
   * Returns "done" once all in-sync replicas have the copy. The handler is not called meanwhile.
   */
  async write(delivery: Delivery, copy: Copy): Promise<Verdict> {
    const { logger, runtime } = this.#kafka;
    delivery.failureOutcome = copy;
    try {
      copy.written(await this.#producer.send([copy, ...(copy.smaller ?? [])]));
      return "done";
    } catch (error) {
      const [{ topic }, nowMs] = [copy.record, runtime.clock.monotonicMs()];
      if (!hasCode(error, "CLOSED") && nowMs >= (this.#nextLogAtMs.get(topic) ?? 0)) {
        this.#nextLogAtMs.set(topic, nowMs + LOG_INTERVAL_MS);
        const advice = isTooLarge(error) ? tooLargeAdvice(topic) : "";
        logger.error(
          `listener: a failed record could not be written to ${topic} yet. Retrying. ` +
            `${messageOf(error)}${advice}`,
        );
      }
      return { retryAtMs: nowMs + (isTooLarge(error) ? TOO_LARGE_BACKOFF_MS : RETRY_BACKOFF_MS) };
    }
  }

  /** Stops waiting for pending copies. The writer can be used again. */
  close(): Promise<void> {
    return this.#producer.close({ timeoutMs: 0 });
  }
}
