import type { Kafka } from "@naru/client";
import { messageOf, type Logger } from "@naru/runtime";
import { isTooLarge, OutageLog } from "@naru/client/parts";
import { isCopy, type ForwardedCopy, type Delivery } from "../delivery/delivery.ts";
import type { Verdict } from "../delivery/outcome.ts";
import { ForwardingProducer, hasCode, tooLargeAdvice } from "./forwarding-producer.ts";

/** The delay after the producer's own retries have expired (`delivery.timeout.ms`, two minutes). */
const RETRY_BACKOFF_MS = 1_000;
/** A copy that is too large waits for an operator, and each attempt compresses it again. */
const TOO_LARGE_BACKOFF_MS = 10_000;

/** Writes copies of failed records to retry and dead-letter topics, with retries. */
export class ForwardingWriter {
  readonly #kafka: Kafka;
  readonly #logger: Logger;
  readonly #outages: OutageLog;
  readonly #producer: ForwardingProducer;

  constructor(kafka: Kafka, logger: Logger) {
    this.#kafka = kafka;
    this.#logger = logger;
    this.#outages = new OutageLog(logger);
    this.#producer = new ForwardingProducer(kafka);
  }

  /** Returns the verdict of a failure outcome, after writing it if it is a copy. */
  verdictOn(delivery: Delivery, outcome: Verdict | ForwardedCopy): Verdict | Promise<Verdict> {
    return isCopy(outcome) ? this.write(delivery, outcome) : outcome;
  }

  /**
   * Returns "done" once all in-sync replicas have the copy. The handler is not called meanwhile.
   */
  async write(delivery: Delivery, copy: ForwardedCopy): Promise<Verdict> {
    if (copy.prepare !== undefined) {
      delivery.failureOutcome = copy;
      const prepared = await copy.prepare();
      return delivery.isAbandoned ? "stop" : this.verdictOn(delivery, prepared);
    }

    const { runtime } = this.#kafka;
    const { topic } = copy.record;
    const subject = `listener: writing to ${topic}`;
    const isRetry = delivery.failureOutcome !== undefined;
    delivery.failureOutcome = copy;

    try {
      copy.written(await this.#producer.send([copy, ...(copy.smaller ?? [])]));
      // A topic may accept other records while it rejects a large one.
      // Mark: a forwarded record is written after a failed write
      if (isRetry) this.#outages.recovered(subject);
      return "done";
    } catch (error) {
      delivery.failureOutcome = copy.failed?.(error) ?? copy;

      const nowMs = runtime.clock.monotonicMs();
      if (!hasCode(error, "CLOSED") && this.#outages.isNew(subject, error)) {
        const advice = isTooLarge(error) ? tooLargeAdvice(topic) : "";
        this.#logger.error(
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
