import type { TopicPartition } from "../consumer/topic-partition.ts";
import { PartialFailureError } from "../partial-failure-error.ts";
import type { RecordMetadata, SentRecords } from "../records/record-metadata.ts";
import type { SendCall } from "./producer-batch.ts";
import { sendError } from "./send-error.ts";

/** A `send` of one record. */
export class SingleSend implements SendCall {
  readonly #timestamp: number;
  readonly #resolve: (metadata: RecordMetadata) => void;
  readonly #reject: (error: Error) => void;

  constructor(
    timestamp: number,
    resolve: (metadata: RecordMetadata) => void,
    reject: (error: Error) => void,
  ) {
    this.#timestamp = timestamp;
    this.#resolve = resolve;
    this.#reject = reject;
  }

  failed(_: number, error: Error, mayHaveBeenWritten: boolean): void {
    this.#reject(sendError(error, mayHaveBeenWritten));
  }

  delivered(
    _: number,
    topicPartition: TopicPartition,
    offset: number,
    logAppendTimeMs: number,
  ): void {
    const { topic, partition } = topicPartition;
    const timestamp = logAppendTimeMs < 0 ? this.#timestamp : logAppendTimeMs;
    this.#resolve({ topic, partition, offset, timestamp });
  }
}

/** A `send` of several records. Its single promise settles after all records have. */
export class MultiSend implements SendCall, SentRecords {
  readonly length: number;
  readonly #partitions: (TopicPartition | undefined)[];
  readonly #offsets: number[];
  readonly #timestamps: number[];
  readonly #failures = new Map<number, Error>();
  readonly #resolve: (sent: SentRecords) => void;
  readonly #reject: (error: Error) => void;
  #pendingCount: number;
  #unwrittenCount = 0;

  constructor(
    timestamps: number[],
    resolve: (sent: SentRecords) => void,
    reject: (error: Error) => void,
  ) {
    this.length = timestamps.length;
    this.#timestamps = timestamps;
    this.#offsets = timestamps.map(() => -1);
    this.#partitions = timestamps.map(() => undefined);
    this.#pendingCount = timestamps.length;
    this.#resolve = resolve;
    this.#reject = reject;
  }

  delivered(
    index: number,
    topicPartition: TopicPartition,
    offset: number,
    logAppendTimeMs: number,
  ): void {
    this.#partitions[index] = topicPartition;
    this.#offsets[index] = offset;
    if (logAppendTimeMs >= 0) this.#timestamps[index] = logAppendTimeMs;
    this.#onSettled();
  }

  failed(index: number, error: Error, mayHaveBeenWritten: boolean): void {
    this.#failures.set(index, sendError(error, mayHaveBeenWritten));
    if (!mayHaveBeenWritten) this.#unwrittenCount += 1;
    this.#onSettled();
  }

  at(index: number): RecordMetadata | undefined {
    const position = index < 0 ? this.length + index : index;
    const topicPartition = this.#partitions[position];
    if (topicPartition === undefined) return undefined;
    return {
      topic: topicPartition.topic,
      partition: topicPartition.partition,
      offset: this.#offsets[position]!,
      timestamp: this.#timestamps[position]!,
    };
  }

  *[Symbol.iterator](): Iterator<RecordMetadata> {
    for (let index = 0; index < this.length; index += 1) yield this.at(index)!;
  }

  #onSettled(): void {
    this.#pendingCount -= 1;
    if (this.#pendingCount > 0) return;
    if (this.#failures.size === 0) this.#resolve(this);
    else {
      const error = new PartialFailureError("records were not sent", this.length, this.#failures);
      this.#reject(sendError(error, this.#unwrittenCount < this.length));
    }
  }
}
