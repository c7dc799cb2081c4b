import type { Kafka, Producer, RecordMetadata } from "@naru/client";
import { compressedCopyOptions, isTooLarge, type CopyCompression } from "@naru/client/parts";
import { isError } from "@naru/runtime";
import type { CopyForm } from "../delivery/delivery.ts";

/** A larger record is sent compressed, since brokers limit the size of a request. */
const UNCOMPRESSED_BYTES_MAX = 32 * 1024 * 1024;

/** Returns the size limits and compression of a producer that forwards records. */
export function forwardingProducerOptions(compression: CopyCompression | undefined): {
  readonly maxRequestSize: number;
  readonly bufferMemory?: number;
  readonly compressionType?: CopyCompression;
} {
  if (compression === undefined) return { maxRequestSize: UNCOMPRESSED_BYTES_MAX };
  return compressedCopyOptions(compression);
}

/**
 * Forwards records to retry and dead-letter topics, with one lazy producer per compression type.
 */
export class ForwardingProducer {
  readonly #kafka: Kafka;
  readonly #producers = new Map<CopyCompression | undefined, Producer>();

  constructor(kafka: Kafka) {
    this.#kafka = kafka;
  }

  /** Writes the first form that is not too large for its topic. */
  async send(forms: readonly CopyForm[]): Promise<RecordMetadata> {
    let tooLargeError: unknown;
    for (const { record, compression } of forms) {
      try {
        return await this.producer(compression).send(record);
      } catch (error) {
        if (isTooLarge(error)) tooLargeError = error;
        // Some brokers reject zstd, so any other error falls back to the next form.
        else if (compression !== "zstd" || hasCode(error, "CLOSED")) throw error;
      }
    }
    throw tooLargeError;
  }

  producer(compression?: CopyCompression): Producer {
    return this.#producers.getOrInsertComputed(compression, () =>
      this.#kafka.producer({ acks: "all", ...forwardingProducerOptions(compression) }),
    );
  }

  /** Closes the producers. A later send creates new ones. */
  async close(options?: { readonly timeoutMs: number }): Promise<void> {
    const producers = [...this.#producers.values()];
    this.#producers.clear();
    await Promise.all(producers.map((producer) => producer.close(options)));
  }
}

export function hasCode(error: unknown, code: string): boolean {
  return isError(error) && "code" in error && error.code === code;
}

/** Returns the advice that follows the error for a record that is too large in every form. */
export function tooLargeAdvice(topic: string): string {
  return (
    ` Raise the topic's limit: kafka-configs.sh --bootstrap-server ... --alter --topic ${topic} ` +
    `--add-config max.message.bytes=BYTES`
  );
}
