import type { TopicPartition } from "@naru/client";
import type { RecordQueue } from "../task/record-queue.ts";
import type { Task } from "../task/task.ts";
import type { Progress } from "./input-progress.ts";

/** One partition of a task. */
interface Input extends TopicPartition {
  readonly queue: RecordQueue;
}

export interface TableWaitOptions<In extends Input> {
  readonly task: Task;
  readonly inputs: readonly In[];
  /** Returns the topics of the tables that a topic's records must not overtake. */
  readonly tablesOf: (topic: string) => readonly string[];
  readonly progressOf: (table: In) => Progress;
  /** Returns the offset after the last record that is known to exist. */
  readonly endOffsetOf: (stream: In) => number;
  readonly nowMs: () => number;
}

interface Stream<In> {
  readonly input: In;
  readonly tables: readonly { readonly input: In; completeTime: number }[];
  /** The records before `offset` existed at `time`, whatever their timestamps are. */
  seen: { readonly offset: number; readonly time: number };
}

/**
 * Keeps a stream from overtaking the rows of a table that the application computes itself. An empty
 * partition of such a table has no lag, although upstream tasks may still be writing older rows.
 */
export class TableWait<In extends Input = Input> {
  readonly #options: TableWaitOptions<In>;
  readonly #streams = new Map<RecordQueue, Stream<In>>();

  constructor(options: TableWaitOptions<In>) {
    this.#options = options;
    for (const input of options.inputs) {
      const tables = options.inputs
        .filter(({ topic }) => options.tablesOf(input.topic).includes(topic))
        .map((table) => ({ input: table, completeTime: -1 }));
      if (tables.length > 0)
        this.#streams.set(input.queue, { input, tables, seen: { offset: 0, time: -1 } });
    }
  }

  /** The progress of the table for which the task's next record must wait, if any. */
  get awaited(): Progress | undefined {
    if (this.#streams.size === 0) return undefined;
    const stream = this.#streams.get(this.#options.task.nextQueue!);
    if (stream === undefined) return undefined;

    for (const table of stream.tables) {
      if (table.input.queue.size > 0 || this.#timeOf(stream) <= table.completeTime) continue;
      const progress = this.#options.progressOf(table.input);
      table.completeTime = progress.time;
      if (this.#timeOf(stream) > progress.time) return progress;
    }
    return undefined;
  }

  /** Returns the time of the next record. A timestamp in the future counts from its arrival. */
  #timeOf(stream: Stream<In>): number {
    const { endOffsetOf, nowMs } = this.#options;
    const { queue } = stream.input;
    if (queue.firstOffset! >= stream.seen.offset)
      stream.seen = { offset: endOffsetOf(stream.input), time: Math.floor(nowMs()) - 1 };
    return Math.min(queue.time, stream.seen.time);
  }
}
