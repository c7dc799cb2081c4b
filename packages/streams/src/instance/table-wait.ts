import type { TopicPartition } from "@naru/client";
import type { RecordQueue } from "../task/record-queue.ts";
import type { Progress } from "./input-progress.ts";

/** One partition of a task. */
interface Input extends TopicPartition {
  readonly queue: RecordQueue;
}

export interface TableWaitOptions {
  readonly inputs: readonly Input[];
  /** Returns the topics of the tables that a topic's records must not overtake. */
  readonly tablesOf: (topic: string) => readonly string[];
  /** Returns how far the rows that are processed or queued are complete. */
  readonly progressOf: (table: Input) => Progress;
  /** Returns the offset after the last record that is known to exist. */
  readonly endOffsetOf: (stream: Input) => number;
  readonly isFull: (table: Input) => boolean;
  readonly nowMs: () => number;
}

interface Stream {
  readonly input: Input;
  readonly tables: readonly { readonly input: Input; completeTime: number }[];
  /** The records before `offset` existed at `time`, whatever their timestamps are. */
  seen: { readonly offset: number; readonly time: number };
}

/**
 * Keeps a stream from overtaking the rows of a table that the application computes itself. Such a
 * table has no lag while upstream tasks are still writing older rows, and is not in time order.
 */
export class TableWait {
  /** The progress of the table for which the last chosen record must wait, if any. */
  awaited: Progress | undefined;
  readonly #options: TableWaitOptions;
  readonly #streams = new Map<RecordQueue | undefined, Stream>();

  constructor(options: TableWaitOptions) {
    this.#options = options;
    for (const input of options.inputs) {
      const tables = options.inputs
        .filter(({ topic }) => options.tablesOf(input.topic).includes(topic))
        .map((table) => ({ input: table, completeTime: -1 }));
      for (const table of tables) table.input.queue.trackLowestTime();
      if (tables.length > 0)
        this.#streams.set(input.queue, { input, tables, seen: { offset: 0, time: -1 } });
    }
  }

  /** Returns the queue to process in place of `next`, or undefined if the task must wait. */
  choose(next: RecordQueue | undefined): RecordQueue | undefined {
    if (this.#streams.size === 0) return next;
    this.awaited = undefined;
    const stream = this.#streams.get(next);
    if (stream === undefined) return next;

    const time = this.#timeOf(stream);
    for (const table of stream.tables) {
      const { queue } = table.input;
      if (queue.lowestTime <= stream.input.queue.time) return queue;
      if (time <= table.completeTime) continue;

      const progress = this.#options.progressOf(table.input);
      table.completeTime = progress.time;
      if (time <= progress.time) continue;

      this.awaited = progress;
      // An older row may follow a full queue. A join with a newer row is better than a missed one.
      return this.#options.isFull(table.input) ? queue : undefined;
    }
    return next;
  }

  /** Returns the time of the next record. A timestamp in the future counts from its arrival. */
  #timeOf(stream: Stream): number {
    const { endOffsetOf, nowMs } = this.#options;
    const { queue } = stream.input;
    if (queue.firstOffset! >= stream.seen.offset)
      stream.seen = { offset: endOffsetOf(stream.input), time: Math.floor(nowMs()) - 1 };
    return Math.min(queue.time, stream.seen.time);
  }
}
