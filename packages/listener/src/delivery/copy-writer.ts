import type { Kafka, Producer } from "@naru/client";
import { isError, messageOf } from "@naru/runtime";
import type { Copy, Delivery } from "./delivery.ts";
import type { Verdict } from "./work-queue.ts";

/** After the producer has given up, which tries for `delivery.timeout.ms` (two minutes). */
const SEND_AGAIN_MS = 1_000;
/** A topic that refuses copies is named in the log once in this time. */
const TELL_AGAIN_MS = 30_000;
/** The limit of the topic decides, and not a lower one of the producer. */
export const RECORD_BYTES_MAX = 32 * 1024 * 1024;

/** Writes copies of failed records. Its producer is made when it is first needed. */
export class CopyWriter {
  readonly #kafka: Kafka;
  /** When each topic may be named in the log again, in monotonic milliseconds. */
  readonly #tellAgainAtMs = new Map<string, number>();
  #producer: Producer | undefined;

  constructor(kafka: Kafka) {
    this.#kafka = kafka;
  }

  /** "done" when all in-sync replicas have the copy; until then no handler is called any more. */
  async write(delivery: Delivery, copy: Copy): Promise<Verdict> {
    const { logger, runtime } = this.#kafka;
    this.#producer ??= this.#kafka.producer({ acks: "all", maxRequestSize: RECORD_BYTES_MAX });
    delivery.fate = copy;
    try {
      copy.written(await this.#producer.send(copy.record));
      return "done";
    } catch (error) {
      if (hasCode(error, "MESSAGE_TOO_LARGE") && copy.smaller !== undefined) {
        return this.write(delivery, copy.smaller());
      }
      const [{ topic }, nowMs] = [copy.record, runtime.clock.monotonicMs()];
      if (!hasCode(error, "CLOSED") && nowMs >= (this.#tellAgainAtMs.get(topic) ?? 0)) {
        this.#tellAgainAtMs.set(topic, nowMs + TELL_AGAIN_MS);
        logger.error(
          `listener: a record that failed is not in ${topic} yet, and waits. ` + messageOf(error),
        );
      }
      return { retryAtMs: nowMs + SEND_AGAIN_MS };
    }
  }

  /** Nobody waits for a copy any more. It can be used again. */
  async close(): Promise<void> {
    const producer = this.#producer;
    this.#producer = undefined;
    await producer?.close({ timeoutMs: 0 });
  }
}

export function hasCode(error: unknown, code: string): boolean {
  return isError(error) && "code" in error && error.code === code;
}
