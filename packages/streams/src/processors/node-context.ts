import type { Codec, EmbeddedSerde } from "../bytes/codec.ts";
import type { Follower, Horizon, StreamTime } from "../state/horizon.ts";
import type { Steps } from "../state/steps.ts";
import type { RowVersion, Store, TimestampedValue } from "../state/store.ts";
import type { OffsetMetadataValue } from "../state/task-offset-metadata.ts";
import type { StreamRecord } from "../stream-record.ts";

/** Processes one record at a node of a task. */
export type Process = (record: StreamRecord) => void;

/** Instantiates a node for one task. */
export type NodeFactory = (context: NodeContext) => Process;

/** Creates the function that reads a table's row in one task. */
export type Lookup = (
  context: NodeContext,
  version: RowVersion,
) => (key: unknown) => TimestampedValue | undefined;

/** A user-supplied function. Its types were checked by the DSL. */
export type UserFunction<Result = unknown> = (...values: unknown[]) => Result;

/** The clock that drives a punctuator: stream time or wall-clock time. */
export type PunctuationType = "streamTime" | "wallClockTime";

/** A scheduled punctuation. */
export interface Cancellable {
  /** Stops further calls. */
  cancel(): void;
}

/** The task interface that nodes use. */
export interface TaskContext {
  readonly id: string;
  readonly partition: number;
  readonly applicationId: string;
  readonly streamTime: number;
  nowMs(): number;
  store(name: string): Store;
  codec(field: EmbeddedSerde): Codec;
  /** A number that is committed with the task's offsets. */
  mark(name: string, initial?: number): OffsetMetadataValue;
  /** Returns the horizon of a store, and makes it wait for the input of `node`. */
  horizon(store: string, node: string): Horizon;
  /** Runs `follower` when the horizon closes its windows without a new record. */
  follow(horizon: Horizon, follower: Follower): void;
  schedule(
    node: string,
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
  /** Forwards a record to all child nodes, depth first. */
  readonly forward: Process;
  readonly children: ReadonlyMap<string, Process>;
  /** Counts a record in `dropped-records-total`. Logs a warning if a reason is given. */
  readonly drop: (record: StreamRecord, reason?: string) => void;
  /** Passes an error to the `processingExceptionHandler`. */
  readonly fail: (record: StreamRecord, error: unknown) => void;
  /** Wraps `work` so that its errors go to `fail`, and so that it runs after unfinished steps. */
  readonly guard: (work: Process) => Process;
  /** Runs the work of a record that has any number of results. May return before it completes. */
  readonly inSteps: (record: StreamRecord, steps: Steps) => void;
}

/**
 * Returns the stream time of a windowed operator. Java does not commit its mark, so after a
 * migration it starts at the newest timestamp in the changelog.
 */
export function observedStreamTime({ name, task }: NodeContext, store: Store): StreamTime {
  const storeName = store.options.spec.name;
  const initial = Math.min(store.restoredTimestamp, task.streamTime);
  return task.horizon(storeName, name).limit(task.mark(`${storeName} time`, initial));
}
