import { int64At } from "../bytes/bytes.ts";
import type { Window } from "../bytes/windowed-serdes.ts";
import type { SegmentedStore } from "../state/segmented-store.ts";
import type { Row } from "../state/storage.ts";
import type { Store } from "../state/store.ts";
import type { Change, StreamRecord } from "../stream-record.ts";
import {
  observedStreamTime,
  type NodeContext,
  type Process,
  type UserFunction,
} from "./node-context.ts";

/** The common form of `count`, `reduce` and `aggregate`. */
export interface Aggregation {
  readonly initialize: () => unknown;
  /** (key, value, aggregate) */
  readonly add: UserFunction;
  /** For a grouped table: (key, old value, aggregate). */
  readonly subtract?: UserFunction;
  /** For session windows: (key, aggregate, aggregate). */
  readonly merge?: UserFunction;
}

/** Creates an aggregating node. It writes to its store, which forwards the changes. */
export type Aggregate = (aggregation: Aggregation, store: Store, context: NodeContext) => Process;

export const NULL_KEY = "its key is null";
export const NULL_KEY_OR_VALUE = "its key or value is null";
export const WINDOW_CLOSED = "its window is closed (graceMs)";

export const aggregateStream: Aggregate =
  (aggregation, store, { drop }) =>
  (record) => {
    if (record.key === null || record.value === null) drop(record, NULL_KEY_OR_VALUE);
    else addTo(store, record.key, record, aggregation);
  };

export const aggregateTable: Aggregate =
  ({ initialize, add, subtract }, store) =>
  (record) => {
    const { key } = record;
    const { newValue, oldValue } = record.value as Change;
    const old = store.get(key);
    const oldAggregate = store.oldValue(key);
    let result = old?.value;
    if (oldValue !== null && old !== undefined) result = subtract!(key, oldValue, result);
    if (newValue !== null) result = add(key, newValue, result ?? initialize());
    store.update(
      key,
      { newValue: result, oldValue: oldAggregate },
      record,
      Math.max(record.timestamp, old?.timestamp ?? -1),
    );
  };

/** Aggregates into tumbling or hopping windows, aligned to the epoch. */
export function aggregateTimeWindows(windows: {
  sizeMs: number;
  advanceMs: number;
  graceMs: number;
}): Aggregate {
  const { sizeMs, advanceMs, graceMs } = windows;
  return (aggregation, store, context) => {
    const { drop } = context;
    const streamTime = observedStreamTime(context, store);
    return (record) => {
      const { key, timestamp } = record;
      if (key === null) return drop(record, NULL_KEY);

      streamTime.observe(timestamp);
      const first = Math.floor(Math.max(0, timestamp - sizeMs + advanceMs) / advanceMs) * advanceMs;
      for (let start = first; start <= timestamp; start += advanceMs) {
        const end = start + sizeMs;
        if (end + graceMs <= streamTime.value) drop(record, WINDOW_CLOSED);
        else addTo(store, { key, window: { start, end } }, record, aggregation);
      }
    };
  };
}

/**
 * Aggregates into sessions. A record merges all sessions within the gap and deletes the old ones.
 */
export function aggregateSessions(windows: {
  inactivityGapMs: number;
  graceMs: number;
}): Aggregate {
  const { inactivityGapMs: gapMs, graceMs } = windows;
  return ({ initialize, add, merge }, untypedStore, context) => {
    const { drop } = context;
    const store = untypedStore as SegmentedStore;
    const streamTime = observedStreamTime(context, store);

    return (record) => {
      const { key, value, timestamp } = record;
      if (key === null) return drop(record, NULL_KEY);

      streamTime.observe(timestamp);
      // The live sessions of a key are disjoint, so all further ones start even later.
      const isPast = ({ key: rowKey }: Row): boolean =>
        int64At(rowKey, rowKey.length - 8) > timestamp + gapMs &&
        !store.isExpired(store.timeOf(rowKey));
      const nearbyWindows = store
        .fetch(key, timestamp - gapMs, Infinity, isPast)
        .map((row) => ({ row, ...store.keyOf(row.key).window }))
        .filter(({ start }) => start <= timestamp + gapMs)
        // Expired sessions get no tombstone, so a restore can bring back one that was merged.
        .filter(
          (session, _, all) => !all.some((other) => other !== session && contains(other, session)),
        );
      const start = Math.min(timestamp, ...nearbyWindows.map((session) => session.start));
      const end = Math.max(timestamp, ...nearbyWindows.map((session) => session.end));
      if (end + gapMs + graceMs < streamTime.value) return drop(record, WINDOW_CLOSED);

      const merged = nearbyWindows.reduce(
        (sum, { row }) => merge!(key, sum, store.values.decode(row.value)),
        initialize(),
      );
      // Run the user's function and serde before any session is deleted, because they may throw.
      const result = add(key, value, merged) ?? null;
      const encoded = result === null ? undefined : store.values.encode(result);

      if (start !== end) {
        for (const { row } of nearbyWindows) {
          const session = store.keyOf(row.key);
          store.update(
            session,
            { newValue: null, oldValue: store.values.decode(row.value) },
            record,
          );
        }
      }
      store.update(
        { key, window: { start, end } },
        { newValue: result, oldValue: null, encoded },
        record,
      );
    };
  };
}

function addTo(
  store: Store,
  key: unknown,
  record: StreamRecord,
  { initialize, add }: Aggregation,
): void {
  const old = store.get(key);
  const result = add(record.key, record.value, old === undefined ? initialize() : old.value);
  // Without a cache, Java forwards the initial value as the old value of a new row.
  const oldValue = old === undefined && store.needsOldValues ? initialize() : store.oldValue(key);
  store.update(
    key,
    { newValue: result, oldValue },
    record,
    Math.max(record.timestamp, old?.timestamp ?? -1),
  );
}

function contains(outer: Window, inner: Window): boolean {
  return outer.start <= inner.start && inner.end <= outer.end;
}
