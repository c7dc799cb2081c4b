import type { Kafka, Producer, ProducerRecord, RecordMetadata } from "@naru/client";
import { isError } from "@naru/runtime";

/** A larger record is sent compressed, since brokers limit the size of a request. */
const UNCOMPRESSED_BYTES_MAX = 32 * 1024 * 1024;
/** The producer measures a record before compression. The topic's limit decides, not this one. */
const COMPRESSED_BYTES_MAX = 1024 * 1024 * 1024;

/** Every client reads gzip. zstd also finds repetitions that are far apart. */
export type Compression = "gzip" | "zstd";

/** One way to write a copy. A source topic may have accepted a record only in compressed form. */
export interface CopyForm {
  readonly record: ProducerRecord;
  /** undefined selects the producer's default. */
  readonly compression?: Compression | undefined;
}

/** Returns the size limits and compression of a producer that forwards records. */
export function forwardingProducerOptions(compression: Compression | undefined): {
  readonly maxRequestSize: number;
  readonly bufferMemory?: number;
  readonly compressionType?: Compression;
} {
  if (compression === undefined) return { maxRequestSize: UNCOMPRESSED_BYTES_MAX };
  const bytes = COMPRESSED_BYTES_MAX;
  return { maxRequestSize: bytes, bufferMemory: bytes, compressionType: compression };
}

/**
 * Forwards records to retry and dead-letter topics, with one lazy producer per compression type.
 */
export class ForwardingProducer {
  readonly #kafka: Kafka;
  readonly #producers = new Map<Compression | undefined, Producer>();

  constructor(kafka: Kafka) {
    this.#kafka = kafka;
  }

  /** Writes the first form that is not too large for its topic. */
  async send(forms: readonly CopyForm[]): Promise<RecordMetadata> {
    let tooLarge: unknown;
    for (const { record, compression } of forms) {
      try {
        return await this.producer(compression).send(record);
      } catch (error) {
        if (isTooLarge(error)) tooLarge = error;
        // Older versions of Node have no zstd.
        else if (compression !== "zstd" || hasCode(error, "CLOSED")) throw error;
      }
    }
    throw tooLarge;
  }

  producer(compression?: Compression): Producer {
    const producer =
      this.#producers.get(compression) ??
      this.#kafka.producer({ acks: "all", ...forwardingProducerOptions(compression) });
    this.#producers.set(compression, producer);
    return producer;
  }

  /** Closes the producers. A later send creates new ones. */
  async close(options?: { readonly timeoutMs: number }): Promise<void> {
    const producers = [...this.#producers.values()];
    this.#producers.clear();
    await Promise.all(producers.map((producer) => producer.close(options)));
  }
}

export function isTooLarge(error: unknown): boolean {
  return hasCode(error, "MESSAGE_TOO_LARGE") || hasCode(error, "RECORD_LIST_TOO_LARGE");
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
