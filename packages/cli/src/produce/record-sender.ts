import { abortable } from "@naru/client/parts";
import type { Producer, ProducerRecord } from "@naru/client/tools";
import { advise, deferred, type Deferred, type WarningOwner } from "@naru/runtime";
import type { Io } from "../io.ts";
import type { Progress } from "../progress.ts";

/** Maximum number of records in flight. More would only be buffered in memory. */
const IN_FLIGHT_MAX = 50_000;

/** Sends records with backpressure, and tracks the first line that has failed. */
export class RecordSender {
  readonly #producer: Producer;
  readonly #progress: Progress;
  readonly #warnings: WarningOwner;
  readonly #inFlightBytesMax: number;
  #capacity: Deferred<void> | undefined;
  #inFlightCount = 0;
  #inFlightBytes = 0;
  failure: { readonly error: Error; readonly lineNumber: number } | undefined;

  constructor(producer: Producer, progress: Progress, io: Io) {
    this.#producer = producer;
    this.#progress = progress;
    this.#warnings = { logger: { warn: (line: string) => io.err(line) } };
    // More than the producer's buffer, because only a full buffer cuts a long linger short.
    this.#inFlightBytesMax = 2 * producer.metrics()["buffer-total-bytes"];
  }

  /** Whether the caller must await `waitForCapacity` before it sends another record. */
  get isFull(): boolean {
    return this.#inFlightCount >= IN_FLIGHT_MAX || this.#inFlightBytes > this.#inFlightBytesMax;
  }

  send(record: ProducerRecord, lineNumber: number): void {
    const bytes = (record.key?.length ?? 0) + (record.value?.length ?? 0);
    const heldBytes = bytes + headerBytes(record);
    const sentTimestamp = record.timestamp;
    this.#inFlightCount += 1;
    this.#inFlightBytes += heldBytes;

    this.#producer.send(record).then(
      ({ topic, partition, timestamp }) => {
        this.#progress.count(partition, bytes);
        if (sentTimestamp !== undefined && timestamp !== sentTimestamp)
          this.#warnOfAppendTime(topic);
        this.#onSettled(heldBytes);
      },
      (error: Error) => {
        if (lineNumber < (this.failure?.lineNumber ?? Infinity))
          this.failure = { error, lineNumber };
        this.#onSettled(heldBytes);
      },
    );
  }

  /**
   * Resolves when the records and bytes in flight have dropped to half of their maximums, or when
   * the signal aborts.
   */
  async waitForCapacity(signal: AbortSignal): Promise<void> {
    const { promise } = (this.#capacity ??= deferred());
    await abortable({ signal }, () => promise).catch(() => {});
  }

  #warnOfAppendTime(topic: string): void {
    advise(
      this.#warnings,
      "NARU_TIMESTAMPS_REPLACED",
      `Warning: topic ${topic} replaces the timestamps of the input with its append time. ` +
        "To keep them, write to a topic with message.timestamp.type=CreateTime.",
    );
  }

  #onSettled(heldBytes: number): void {
    this.#inFlightCount -= 1;
    this.#inFlightBytes -= heldBytes;
    if (this.#inFlightCount > IN_FLIGHT_MAX / 2 || this.#inFlightBytes > this.#inFlightBytesMax / 2)
      return;

    this.#capacity?.resolve();
    this.#capacity = undefined;
  }
}

/** The command passes headers as pairs. */
function headerBytes({ headers }: ProducerRecord): number {
  const pairs = headers as readonly [string, string | Uint8Array | null][] | undefined;
  return pairs?.reduce((sum, [name, value]) => sum + name.length + (value?.length ?? 0), 0) ?? 0;
}
