import type { Consumer, Kafka } from "@naru/client";
import { LinkedAbortController } from "@naru/runtime";
import type { RawRecord } from "../delivery/delivery.ts";
import { RangeCursor } from "./offset-ranges.ts";
import type { UnhandledPartition } from "./unhandled-partitions.ts";

/** Maximum records in memory. A crash during a redrive can repeat at most this many. */
export const BATCH_RECORDS_MAX = 500;
/** Idle time after which the reader checks that the topic still exists. */
const IDLE_MS = 10_000;

/** Reads the unhandled dead letters, one partition at a time. */
export class UnhandledReader implements AsyncDisposable {
  readonly #kafka: Kafka;
  readonly #consumer: Consumer;

  constructor(kafka: Kafka) {
    this.#kafka = kafka;
    this.#consumer = kafka.consumer({
      groupId: null,
      // Aborted copies are not dead letters.
      isolationLevel: "read_committed",
      enableAutoCommit: false,
      autoOffsetReset: "earliest",
      maxPollRecords: BATCH_RECORDS_MAX,
    });
  }

  /** Yields the unhandled dead letters before `end` in batches, until the signal aborts. */
  async *read(
    partition: UnhandledPartition,
    signal?: AbortSignal,
  ): AsyncGenerator<readonly RawRecord[]> {
    const { clock } = this.#kafka.runtime;
    const { topic, end } = partition;
    const handled = new RangeCursor(partition.handledRanges);
    await this.#consumer.assign([partition]);

    for (let { offset } = partition; offset < end;) {
      this.#consumer.seek({ ...partition, offset });
      const idle = new AbortController();
      const stop = new LinkedAbortController(signal, idle.signal);
      let timer = clock.schedule(IDLE_MS, () => idle.abort());
      try {
        for await (const { records } of this.#consumer.batches({
          until: "stable",
          signal: stop.signal,
        })) {
          timer.cancel();
          offset = records.at(-1)!.offset + 1;
          const unhandled = records.filter(
            (each) => each.offset < end && !handled.has(each.offset),
          );
          if (unhandled.length > 0) yield unhandled;
          if (offset >= end) return;
          timer = clock.schedule(IDLE_MS, () => idle.abort());
        }
      } finally {
        stop.unlink();
        timer.cancel();
      }

      if (!idle.signal.aborted) return;
      // Rejects if the topic was deleted. The consumer alone would wait for it indefinitely.
      await this.#kafka.admin().describeTopic(topic);
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#consumer.close();
  }
}
