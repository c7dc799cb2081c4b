import type { SegmentedStore } from "../state/segmented-store.ts";
import type { Row } from "../state/storage.ts";
import {
  deriveRecord,
  NO_HEADERS,
  NO_POSITION,
  punctuationRecord,
  type StreamRecord,
} from "../stream-record.ts";
import { NULL_KEY_OR_VALUE } from "./aggregates.ts";
import {
  observedStreamTime,
  type NodeContext,
  type NodeFactory,
  type Process,
  type TaskContext,
  type UserFunction,
} from "./node-context.ts";
import { UnmatchedRecords, type Side, type UnmatchedRecord } from "./unmatched-records.ts";

export type JoinKind = "join" | "leftJoin" | "outerJoin";

export interface WindowJoinOptions {
  readonly kind: JoinKind;
  /** (left, right, key) */
  readonly joiner: UserFunction;
  /** How far after its own timestamp a record of each side can find matches. */
  readonly reachMs: Readonly<Record<Side, number>>;
  readonly graceMs: number;
  readonly storeNames: Readonly<Record<Side | "unmatched", string>>;
}

/** Returns whether an unmatched record of this side produces a result. */
export function emitsUnmatched(kind: JoinKind, side: Side): boolean {
  return kind === "outerJoin" || (kind === "leftJoin" && side === "left");
}

/** The nodes of a stream-stream join. Each side stores its records and probes the other's store. */
export class WindowJoin {
  readonly #options: WindowJoinOptions;
  readonly #unmatched = new WeakMap<TaskContext, UnmatchedRecords>();

  constructor(options: WindowJoinOptions) {
    this.#options = options;
  }

  /** Stores a record after it is joined, so that it does not match itself. */
  storeRecords(side: Side): NodeFactory {
    return ({ task, forward }) => {
      const store = this.#store(task, side);
      return (record) => {
        const { key, value, timestamp } = record;
        forward(record);
        if (key !== null) store.put({ key, window: { start: timestamp } }, value, record);
      };
    };
  }

  join(side: Side): NodeFactory {
    return (context) => {
      const { task, forward, drop, guard, inSteps } = context;
      const streamTime = observedStreamTime(context, this.#store(task, "left"));
      const unmatched = this.#unmatchedOf(task);
      const findMatches = guard(this.#findMatches(side, context));
      const emit = this.#emitUnmatched.bind(this, context);
      const emitClosed = (cause: StreamRecord): void =>
        inSteps(cause, unmatched!.emitClosed({ ...cause, timestamp: streamTime.value }, emit));

      const { left, right } = this.#options.storeNames;
      const horizon = task.horizon(left, context.name);
      task.horizon(right, context.name);
      if (unmatched !== undefined && side === "left") {
        task.follow(horizon, {
          nextTime: () => unmatched.nextCloseTime,
          release: () => emitClosed(punctuationRecord(streamTime.value)),
          oldest: () => unmatched.oldest(),
        });
      }

      return (record) => {
        streamTime.observe(record.timestamp);
        if (record.key === null || record.value === null) {
          if (record.value === null || !emitsUnmatched(this.#options.kind, side))
            return drop(record, NULL_KEY_OR_VALUE);
          return forward(
            deriveRecord(record, null, this.#joinValues(side, null, record.value, null)),
          );
        }

        if (
          record.timestamp >= streamTime.value &&
          unmatched?.isScanDue(side, streamTime.value) === true
        )
          emitClosed(record);
        findMatches(record);
      };
    };
  }

  /** Joins a stream with itself, using only the left store (KIP-862). */
  joinWithItself(): NodeFactory {
    const { reachMs } = this.#options;
    return (context) => {
      const { task, forward, drop } = context;
      const store = this.#store(task, "left");
      const streamTime = observedStreamTime(context, store);

      return (record) => {
        const { key, value, timestamp } = record;
        if (key === null || value === null) return drop(record, NULL_KEY_OR_VALUE);

        streamTime.observe(timestamp);
        const emit = (side: Side, rows: readonly Row[]): void => {
          for (const row of rows) {
            const joined = this.#joinValues(side, key, value, store.values.decode(row.value));
            forward(deriveRecord(record, key, joined, Math.max(timestamp, store.timeOf(row.key))));
          }
        };
        emit("left", store.fetch(key, timestamp - reachMs.right, timestamp + reachMs.left));
        const asRight = store.fetch(key, timestamp - reachMs.left, timestamp + reachMs.right);
        emit(
          "right",
          asRight.filter((row) => store.timeOf(row.key) <= timestamp),
        );

        if (timestamp + store.shape.retentionMs > streamTime.value + 1) {
          forward(deriveRecord(record, key, this.#joinValues("left", key, value, value)));
        }
        emit(
          "right",
          asRight.filter((row) => store.timeOf(row.key) > timestamp),
        );
      };
    };
  }

  /** As in Java, the result has the headers and position of the record that closed its window. */
  #emitUnmatched(
    { task, forward, fail }: NodeContext,
    unmatched: UnmatchedRecord,
    newest: StreamRecord,
  ): void {
    const { side, timestamp } = unmatched;
    const { topic, partition, offset } = newest.origin ?? NO_POSITION;
    const origin = { topic, partition, offset, input: undefined, unmatched };
    let key: unknown = null;
    let value: unknown = null;
    try {
      key = task.store(this.#options.storeNames.unmatched).keys.decode(unmatched.key);
      value = this.#store(task, side).values.decode(unmatched.value);
      const joined = this.#joinValues(side, key, value, null) ?? null;
      forward({ key, value: joined, timestamp, headers: newest.headers, origin });
    } catch (error) {
      fail({ key, value, timestamp, headers: NO_HEADERS, origin }, error);
    }
  }

  #findMatches(side: Side, context: NodeContext): Process {
    const { name, task, forward } = context;
    const { kind, reachMs, graceMs, storeNames } = this.#options;
    const horizon = task.horizon(storeNames.left, name);
    const otherSide = side === "left" ? "right" : "left";
    const ownStore = this.#store(task, side);
    const other = this.#store(task, otherSide);
    const streamTime = observedStreamTime(context, this.#store(task, "left"));
    const unmatched = this.#unmatchedOf(task);

    return (record) => {
      const { key, value, timestamp } = record;
      const toMs = Math.max(0, timestamp + reachMs[side]);
      const matches = other.fetch(key, timestamp - reachMs[otherSide], toMs);
      for (const row of matches) {
        const matchTime = other.timeOf(row.key);
        unmatched?.removeMatched(otherSide, matchTime, record);
        const joined = this.#joinValues(side, key, value, other.values.decode(row.value));
        forward(deriveRecord(record, key, joined, Math.max(timestamp, matchTime)));
      }

      if (matches.length > 0 || !emitsUnmatched(kind, side)) return;
      // Java ignores the grace period here, although a punctual match may still arrive within it.
      if (toMs < streamTime.value && toMs + graceMs < horizon.time)
        forward(deriveRecord(record, key, this.#joinValues(side, key, value, null)));
      else unmatched?.add(side, record, ownStore.values.encode(value));
    };
  }

  #joinValues(side: Side, key: unknown, ownValue: unknown, other: unknown): unknown {
    const { joiner } = this.#options;
    return side === "left" ? joiner(ownValue, other, key) : joiner(other, ownValue, key);
  }

  #store(task: TaskContext, side: Side): SegmentedStore {
    return task.store(this.#options.storeNames[side]) as SegmentedStore;
  }

  #unmatchedOf(task: TaskContext): UnmatchedRecords | undefined {
    const { kind, reachMs, graceMs, storeNames } = this.#options;
    if (kind !== "join" && !this.#unmatched.has(task)) {
      const waitMs = { left: reachMs.left + graceMs, right: reachMs.right + graceMs };
      this.#unmatched.set(task, new UnmatchedRecords(task, storeNames.unmatched, waitMs));
    }
    return this.#unmatched.get(task);
  }
}
