import type { RowVersion, Store, Timestamped } from "../state/store.ts";
import type { Mark } from "../state/task-marks.ts";
import type { StreamRecord } from "../stream-record.ts";

/** A node at work in one task. */
export type Process = (record: StreamRecord) => void;

/** Makes a node for one task. */
export type NodeFactory = (context: NodeContext) => Process;

/** Creates the function that reads a table's row in one task. */
export type Lookup = (
  context: NodeContext,
  version: RowVersion,
) => (key: unknown) => Timestamped | undefined;

/** A user's function. Its types were checked where the topology was written. */
export type UserFunction<Result = unknown> = (...values: unknown[]) => Result;

/** The clock of a punctuator: the records' timestamps, or the machine's time. */
export type PunctuationType = "streamTime" | "wallClockTime";

export interface Cancellable {
  cancel(): void;
}

/** The task, as its nodes see it. */
export interface TaskContext {
  readonly id: string;
  readonly applicationId: string;
  readonly streamTime: number;
  nowMs(): number;
  store(name: string): Store;
  /** A number that is committed with the task's offsets. */
  mark(name: string, initial?: number): Mark;
  schedule(
    intervalMs: number,
    type: PunctuationType,
    punctuate: (timestamp: number) => void,
  ): Cancellable;
  requestCommit(): void;
  onClose(close: () => void): void;
}

export interface NodeContext {
  readonly name: string;
  readonly task: TaskContext;
  /** Hands a record to all nodes below, depth first. */
  readonly forward: Process;
  readonly children: ReadonlyMap<string, Process>;
  /** Counts a record in `dropped-records-total`. */
  readonly drop: (record: StreamRecord, reason: string) => void;
  /** Puts work under the `processingExceptionHandler`. */
  readonly guard: (work: Process) => Process;
}

/**
 * The highest timestamp that has reached a windowed operator. After Java, which commits none, it is
 * the newest in the changelog.
 */
export function observedStreamTime(task: TaskContext, store: Store): Mark {
  return task.mark(
    `${store.options.spec.name} time`,
    Math.min(store.restoredTimestamp, task.streamTime),
  );
}
