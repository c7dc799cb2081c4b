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
  /** Returns the number of offsets that are known to follow the queued records. */
  readonly lagOf: (stream: Input) => number;
  readonly isFull: (table: Input) => boolean;
  readonly nowMs: () => number;
}

interface Stream {
  readonly input: Input;
  readonly tables: readonly { readonly input: Input; completeTime: number }[];
  /** The records before each `offset` had arrived by its `time`, whatever their timestamps are. */
  readonly arrivals: { readonly offset: number; readonly time: number }[];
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
      if (tables.length > 0) this.#streams.set(input.queue, { input, tables, arrivals: [] });
    }
  }

  /** Returns the queue to process in place of `next`, or undefined if the task must wait. */
  choose(next: RecordQueue | undefined): RecordQueue | undefined {
    if (this.#streams.size === 0) return next;
    this.awaited = undefined;
    const stream = this.#streams.get(next);
    if (stream === undefined) return next;

    const { time: timestamp, firstOffset } = stream.input.queue;
    while (stream.arrivals[0]!.offset <= firstOffset!) stream.arrivals.shift();
    const arrivalTime = stream.arrivals[0]!.time;

    for (const table of stream.tables) {
      const { queue } = table.input;
      if (queue.lowestTime <= timestamp) return queue;

      // In a backlog, the timestamp keeps the stream in step with the table's history.
      const isFull = this.#options.isFull(table.input);
      const time = isFull ? Math.min(timestamp, arrivalTime) : arrivalTime;
      if (time <= table.completeTime) continue;

      const progress = this.#options.progressOf(table.input);
      table.completeTime = progress.time;
      if (time <= progress.time) continue;

      this.awaited = progress;
      // An older row may follow a full queue. A join with a newer row is better than a missed one.
      return isFull ? queue : undefined;
    }
    return next;
  }

  /** Must be called when records were added to a queue. `offset` follows the last of them. */
  onAdded(queue: RecordQueue, offset: number): void {
    const stream = this.#streams.get(queue);
    if (stream === undefined || offset <= (stream.arrivals.at(-1)?.offset ?? 0)) return;

    const { lagOf, nowMs } = this.#options;
    stream.arrivals.push({ offset: offset + lagOf(stream.input), time: Math.floor(nowMs()) - 1 });
  }
}
