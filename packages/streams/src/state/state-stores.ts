import type { Windowed } from "../bytes/windowed-serdes.ts";
import type { SegmentedStore } from "./segmented-store.ts";
import type { Row } from "./storage.ts";
import type { RecordContext, Store } from "./store.ts";

/** A key-value store. Ranges are in serialized key order, and can be modified during iteration. */
export interface KeyValueStore<K, V> {
  /** Returns the key's value, or null if there is none. */
  get(key: K): V | null;
  /** null deletes the row. */
  put(key: K, value: V | null): void;
  /** Writes the value only if the key is absent. Returns the existing value, or null. */
  putIfAbsent(key: K, value: V): V | null;
  /** Deletes the row and returns its previous value. */
  delete(key: K): V | null;
  /** Iterates over a key range. Bounds are inclusive, and null means unbounded. */
  range(from: K | null, to: K | null): Iterable<[K, V]>;
  /** Iterates over all rows. */
  all(): Iterable<[K, V]>;
}

/** A window store. Times are window start times, and ranges are inclusive. */
export interface WindowStore<K, V> {
  /** null deletes the row. */
  put(key: K, value: V | null, startMs: number): void;
  /** Returns a key's value in one window, or its values in a range of windows. */
  fetch(key: K, startMs: number): V | null;
  fetch(key: K, fromMs: number, toMs: number): [startMs: number, value: V][];
  /** Iterates over the windows of all keys that start in the range. */
  fetchAll(fromMs: number, toMs: number): Iterable<[Windowed<K>, V]>;
  /** Iterates over all windows of all keys. */
  all(): Iterable<[Windowed<K>, V]>;
}

/** A session store. */
export interface SessionStore<K, V> {
  /** Stores a session's value. null deletes the session. */
  put(session: Windowed<K>, value: V | null): void;
  /** Deletes a session. */
  remove(session: Windowed<K>): void;
  /** Returns all sessions of a key, ordered by end time. */
  fetch(key: K): [Windowed<K>, V][];
  /** Returns a key's sessions that overlap the given times. Both bounds are inclusive. */
  findSessions(key: K, earliestEndMs: number, latestStartMs: number): [Windowed<K>, V][];
}

/** A value with its timestamp in ms since the epoch. */
export interface ValueAndTimestamp<V> {
  readonly value: V;
  readonly timestamp: number;
}

interface StoreAccessor {
  read(row: Row | undefined): unknown;
  write(key: unknown, value: unknown): void;
  entries<K>(rows: Iterable<Row>): Iterable<[K, unknown]>;
}

/** Returns the public interface of a store. `currentRecord` returns the record being processed. */
export function stateStoreOf(
  store: Store,
  currentRecord: () => RecordContext,
  { isTimestamped = false } = {},
): unknown {
  const access: StoreAccessor = {
    read(row) {
      if (row === undefined) return null;
      const value = store.values.decode(row.value);
      return isTimestamped ? { value, timestamp: row.timestamp } : value;
    },
    write(key, input) {
      const timestamped = input as ValueAndTimestamp<unknown> | null;
      if (isTimestamped)
        store.put(key, timestamped?.value, currentRecord(), timestamped?.timestamp);
      else store.put(key, input, currentRecord());
    },
    *entries<K>(rows: Iterable<Row>) {
      for (const row of rows) yield [store.keyOf(row.key) as K, access.read(row)];
    },
  };

  const { kind } = store.options.spec.shape;
  if (kind === "window") return windowStore(store as SegmentedStore, access);
  return kind === "session"
    ? sessionStore(store as SegmentedStore, access)
    : keyValueStore(store, access);
}

function keyValueStore(store: Store, access: StoreAccessor): KeyValueStore<unknown, unknown> {
  const get = (key: unknown): unknown => access.read(store.row(store.rowKey(key)));
  return {
    get,
    put: (key, value) => access.write(key, value),
    putIfAbsent(key, value) {
      const old = get(key);
      if (old === null) access.write(key, value);
      return old;
    },
    delete(key) {
      const old = get(key);
      access.write(key, null);
      return old;
    },
    range: (from, to) => access.entries(store.scan(store.between(from, to))),
    all: () => access.entries(store.scan({ from: "" })),
  };
}

function windowStore(store: SegmentedStore, access: StoreAccessor): WindowStore<unknown, unknown> {
  const all = (): Iterable<[Windowed<unknown>, unknown]> =>
    access.entries(store.scan({ from: "" }));
  const fetch = (key: unknown, fromMs: number, toMs?: number): unknown => {
    const rows = store.fetch(key, fromMs, toMs ?? fromMs);
    if (toMs === undefined) return access.read(rows.at(-1));
    return rows.map((row) => [store.timeOf(row.key), access.read(row)]);
  };

  return {
    all,
    put: (key, value, start) => access.write({ key, window: { start } }, value),
    fetch: fetch as WindowStore<unknown, unknown>["fetch"],
    *fetchAll(fromMs, toMs) {
      for (const entry of all()) {
        const { start } = entry[0].window;
        if (start >= fromMs && start <= toMs) yield entry;
      }
    },
  };
}

function sessionStore(
  store: SegmentedStore,
  access: StoreAccessor,
): SessionStore<unknown, unknown> {
  const sessionsEndingFrom = (key: unknown, fromMs: number): [Windowed<unknown>, unknown][] => [
    ...access.entries<Windowed<unknown>>(store.fetch(key, fromMs, Infinity)),
  ];
  return {
    put: (session, value) => access.write(session, value),
    remove: (session) => access.write(session, null),
    fetch: (key) => sessionsEndingFrom(key, 0),
    findSessions: (key, earliestEndMs, latestStartMs) =>
      sessionsEndingFrom(key, earliestEndMs).filter(
        ([{ window }]) => window.start <= latestStartMs,
      ),
  };
}
