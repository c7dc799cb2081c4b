import type { HeadersInit, RecordHeaders } from "@naru/client";
import { headersOf } from "../bytes/bytes.ts";
import { isPromise } from "../bytes/codec.ts";
import { stateStoreOf } from "../state/state-stores.ts";
import type { StoreSpec } from "../state/store-spec.ts";
import {
  deriveRecord,
  NO_POSITION,
  punctuationRecord,
  type RecordMetadata,
  type StreamRecord,
} from "../stream-record.ts";
import { throwInvalidTopology, StreamsError } from "../streams-error.ts";
import type { Cancellable, NodeFactory, PunctuationType, UserFunction } from "./node-context.ts";

/** The result type of a function called for its side effect. Anything but a promise. */
export type NoPromise = void | null | boolean | number | string | (object & { then?: never });

/** A record passed to a processor. */
export interface ProcessorRecord<K, V> {
  readonly key: K;
  readonly value: V;
  /** Milliseconds since the epoch. */
  readonly timestamp: number;
  readonly headers: RecordHeaders;
}

/** A record that a processor forwards. It inherits the current record's timestamp and headers. */
export interface ForwardedRecord<K, V> {
  readonly key: K;
  readonly value: V;
  readonly timestamp?: number;
  readonly headers?: HeadersInit;
}

/** Describes a processor's store and its type. See `stores`. */
export interface StoreBuilder<S> {
  readonly spec: StoreSpec;
  /** Used only for type inference. Has no runtime value. */
  readonly storeType?: S;
}

/** A processor's access to its task. `K` and `V` are the types that it forwards. */
export interface ProcessorContext<K, V> {
  readonly applicationId: string;
  /** Sub-topology and partition, as in "0_3". */
  readonly taskId: string;
  /** Sends a record to the downstream operators. */
  forward(record: ForwardedRecord<K, V>): void;
  /** Returns one of the processor's `stores` or a global table's store. Throws UNKNOWN_STORE. */
  getStateStore<S>(store: StoreBuilder<S> | string): S;
  /** Calls `punctuate` between records, every `intervalMs`. Missed intervals result in one call. */
  schedule(
    intervalMs: number,
    type: PunctuationType,
    punctuate: (timestamp: number) => NoPromise,
  ): Cancellable;
  /** Returns the input record's topic, partition and offset, or undefined in a punctuator. */
  recordMetadata(): RecordMetadata | undefined;
  /** The highest timestamp that the task has read; -1 before the first. */
  currentStreamTimeMs(): number;
  /** Returns the wall-clock time in ms since the epoch. */
  currentSystemTimeMs(): number;
  /** Requests a commit as soon as possible. */
  commit(): void;
}

/** Like Java's `Processor`. It is recreated after an abort, so keep durable state in stores. */
export interface Processor<K, V, KOut, VOut> {
  /** Called once for each task, before its first record. */
  init?(context: ProcessorContext<KOut, VOut>): NoPromise;
  /** Called for each record. */
  process(record: ProcessorRecord<K, V>): NoPromise;
  /** Called when the task closes. */
  close?(): NoPromise;
}

/** Creates the processor for one task, after the task's stores are restored. */
export type ProcessorSupplier<K, V, KOut, VOut> = (
  context: ProcessorContext<KOut, VOut>,
) => Processor<K, V, KOut, VOut>;

export type AnySupplier = ProcessorSupplier<unknown, unknown, unknown, unknown>;

interface ProcessorRules {
  readonly keepsKey: boolean;
  readonly ownStores: readonly string[];
  readonly globalStores: ReadonlySet<string>;
}

/** Creates the node for `process` and `processValues`. */
export function userProcessor(supply: AnySupplier, rules: ProcessorRules): NodeFactory {
  return ({ name, task, forward, guard }) => {
    let current: StreamRecord | undefined;
    const currentRecord = (): StreamRecord => current ?? rejectLateCall(name);
    const withRecord = <Result>(record: StreamRecord, work: () => Result): Result => {
      current = record;
      try {
        return rejectPromise(work());
      } finally {
        current = undefined;
      }
    };

    for (const store of rules.ownStores)
      if (task.store(store).options.spec.shape.kind !== "keyValue") task.horizon(store, name);

    const context: ProcessorContext<unknown, unknown> = {
      applicationId: task.applicationId,
      taskId: task.id,
      forward: (record) => forward(toStreamRecord(record, currentRecord(), rules)),
      getStateStore<S>(store: StoreBuilder<S> | string) {
        const storeName = typeof store === "string" ? store : store.spec.name;
        if (rules.ownStores.includes(storeName))
          return stateStoreOf(task.store(storeName), currentRecord) as S;
        const rejectWrite = (): never =>
          throwInvalidTopology(
            `${name}: store ${storeName} belongs to a global table. Write to its topic instead.`,
          );
        if (rules.globalStores.has(storeName))
          return stateStoreOf(task.store(storeName), rejectWrite) as S;
        throw new StreamsError(
          "UNKNOWN_STORE",
          `${name}: store ${storeName} is not connected to it. Add it to the processor's { stores: [...] }.`,
        );
      },
      schedule(intervalMs, type, punctuate) {
        const run = guard((record) => void withRecord(record, () => punctuate(record.timestamp)));
        return task.schedule(name, intervalMs, type, (timestamp) =>
          run(punctuationRecord(timestamp)),
        );
      },
      recordMetadata() {
        const { topic, partition, offset } = current?.origin ?? NO_POSITION;
        return offset < 0 ? undefined : { topic, partition, offset };
      },
      currentStreamTimeMs: () => task.streamTime,
      currentSystemTimeMs: () => task.nowMs(),
      commit: () => (current === undefined ? rejectLateCall(name) : task.requestCommit()),
    };

    const processor = withRecord(INIT_RECORD, () => supply(context));
    withRecord(INIT_RECORD, () => processor.init?.(context));
    task.onClose(() => processor.close?.());

    return (record) => {
      const { key, value, timestamp, headers } = record;
      withRecord(record, () => processor.process({ key, value, timestamp, headers }));
    };
  };
}

/** A deferred call could run during a commit, or after the task has been reassigned. */
function rejectLateCall(node: string): never {
  throwInvalidTopology(
    `${node}: a processor called forward, commit or a store write outside of init, ` +
      "process and its punctuators, for example from a timer, a promise or close. Use " +
      "context.schedule for deferred work.",
  );
}

const INIT_RECORD = punctuationRecord(0);

function toStreamRecord(
  input: ForwardedRecord<unknown, unknown>,
  current: StreamRecord,
  { keepsKey }: ProcessorRules,
): StreamRecord {
  const { timestamp = current.timestamp, headers = current.headers } = input;
  const record = deriveRecord(current, input.key, input.value, timestamp);

  if (current === INIT_RECORD)
    throwInvalidTopology(
      "A processor cannot forward while it is being created. Forward from process or from " +
        "a punctuator.",
    );
  if (keepsKey && current.origin !== undefined && record.key !== current.key) {
    throw new TypeError(
      "processValues forwarded a record with a different key. Use process to change keys.",
    );
  }
  if (!Number.isSafeInteger(timestamp) || timestamp < 0) {
    throw new RangeError(
      `a forwarded record has timestamp ${timestamp}, expected a non-negative integer.`,
    );
  }

  return headers === current.headers ? record : { ...record, headers: headersOf(headers) };
}

/** Wraps a user's function so that returning a promise throws, which types alone cannot enforce. */
export function requireSync<Result>(callback: UserFunction<Result>): UserFunction<Result> {
  checkFunction(callback);
  return (...values) => rejectPromise(callback(...values));
}

/** Throws INVALID_TOPOLOGY unless an operator's argument is a function. */
export function checkFunction(callback: unknown): void {
  if (typeof callback !== "function")
    throwInvalidTopology(
      `An operator got a value of type ${typeof callback}, expected a function.`,
    );
}

function rejectPromise<Result>(result: Result): Result {
  if (!isPromise(result)) return result;
  result.then(undefined, () => {});
  throw new TypeError(
    "the function returned a promise, expected a value: functions in a topology are synchronous. " +
      "To await a result, use mapValuesAsync.",
  );
}
