import { bufferOf, partitionOf, successor } from "../bytes/bytes.ts";
import { codecOf } from "../bytes/codec.ts";
import type { Windowed } from "../bytes/windowed-serdes.ts";
import type { SegmentedStore } from "../state/segmented-store.ts";
import type { KeyRange } from "../state/sorted-map.ts";
import type { StoreSpec } from "../state/store-spec.ts";
import type { Store } from "../state/store.ts";
import { firstRows } from "../state/write-layer.ts";
import { StreamsError } from "../streams-error.ts";
import { storeTopic, type TaskHost } from "../task/task-host.ts";
import type { TopicLayout } from "../topics/topic-layout.ts";
import type { LocalTasks } from "./local-tasks.ts";
import type { TimeSlicer } from "./time-slicer.ts";

/**
 * A read-only view of the rows in this instance's tasks, including uncommitted rows. A query waits
 * while the tasks restore, and rejects with NOT_RUNNING before `start` and after the instance has
 * stopped.
 */
export interface ReadOnlyKeyValueStore<K, V> {
  /**
   * Resolves to null if there is no row. Rejects with KEY_ELSEWHERE, which has the
   * `applicationServer`, if another instance hosts the key.
   */
  get(key: K): Promise<V | null>;
  /** Iterates in serialized key order. Bounds are inclusive, and null means unbounded. */
  range(from: K | null, to: K | null): AsyncIterable<[K, V]>;
  /** Iterates over all rows. */
  all(): AsyncIterable<[K, V]>;
}

/** A read-only view of a window or session store. */
export interface ReadOnlyWindowStore<K, V> extends Omit<
  ReadOnlyKeyValueStore<Windowed<K>, V>,
  "range"
> {
  /**
   * Iterates over a key's windows that start in the time range, or its sessions that overlap it.
   * Default: all.
   */
  fetch(key: K, fromMs?: number, toMs?: number): AsyncIterable<[Windowed<K>, V]>;
}

export interface QueriedInstance {
  readonly host: TaskHost;
  readonly layout: TopicLayout;
  readonly timeSlicer: TimeSlicer;
  /** Calls `attempt` after each change of the tasks, until it returns a result. */
  waitUntil<Result>(
    attempt: (local: LocalTasks | undefined) => Result | undefined,
  ): Promise<Result>;
}

type Entry = [key: unknown, value: unknown];
const PAGE_ROWS = 256;

export class StoreQueries implements ReadOnlyKeyValueStore<unknown, unknown> {
  readonly #instance: QueriedInstance;
  readonly #spec: StoreSpec;

  constructor(instance: QueriedInstance, spec: StoreSpec) {
    this.#instance = instance;
    this.#spec = spec;
  }

  async get(key: unknown): Promise<unknown> {
    const recordKey = "retentionMs" in this.#spec.shape ? (key as Windowed<unknown>).key : key;
    const [found] = await this.#queryByKey(recordKey, (store) =>
      [store.get(key)].filter((row) => row !== undefined),
    );
    return found?.value ?? null;
  }

  async *fetch(key: unknown, fromMs = 0, toMs = Infinity): AsyncIterable<Entry> {
    const lastMs = this.#spec.shape.kind === "session" ? Infinity : toMs;
    const entries = await this.#queryByKey(key, (store) =>
      (store as SegmentedStore).fetch(key, fromMs, lastMs).map((row) => store.entryOf(row)),
    );
    yield* entries.filter(([windowed]) => (windowed as Windowed<unknown>).window.start <= toMs);
  }

  all(): AsyncIterable<Entry> {
    return this.range(null, null);
  }

  async *range(from: unknown, to: unknown): AsyncIterable<Entry> {
    const { timeSlicer } = this.#instance;
    let range: KeyRange | undefined;
    const readPage = (store: Store) =>
      firstRows(store.scan((range ??= store.between(from, to))), PAGE_ROWS).map((row) => ({
        store,
        row,
      }));

    for (;;) {
      const pages = await this.#instance.waitUntil((local) => this.#stores(local)?.map(readPage));
      // Yield only up to the lowest end of a full page, because that task may have more unread
      // rows.
      const [last] = pages.flatMap((page) => page[PAGE_ROWS - 1]?.row.key ?? []).sort();
      const found = pages.flat().filter(({ row }) => last === undefined || row.key <= last);
      for (const { store, row } of found.sort((a, b) => (a.row.key < b.row.key ? -1 : 1)))
        yield store.entryOf(row);
      if (last === undefined) return;

      range = { ...range, from: successor(last) };
      if (timeSlicer.isSpent()) await timeSlicer.pause();
    }
  }

  /**
   * Queries the key's task by the default hash, then the others, in case of a custom partitioner.
   */
  #queryByKey<Item>(key: unknown, read: (store: Store) => Item[]): Promise<Item[]> {
    const { name } = this.#spec;
    return this.#instance.waitUntil((local) => {
      const taskId = this.#taskIdOf(key);
      const store = local?.tasks.get(taskId)?.running?.task.store(name);
      const localItems = store === undefined ? [] : read(store);
      const found = localItems.length > 0 ? localItems : this.#stores(local)?.flatMap(read);
      if (found?.length !== 0) return found;

      this.#instance.host.keyChecks!.checkQueried(this.#stores(local)!, this.#tasks.length);
      if (store !== undefined || taskId === "") return found;
      throw notLocalError(name, taskId, local);
    });
  }

  get #tasks(): TopicLayout["tasks"] {
    const { tasks } = this.#instance.layout;
    return tasks.filter(({ subTopology }) => subTopology.stores.includes(this.#spec));
  }

  /** Returns the id of the task that the key hashes to, or "" for a global table. */
  #taskIdOf(key: unknown): string {
    const { host } = this.#instance;
    const tasks = this.#tasks;
    if (tasks.length === 0) return "";
    const keyCodec = codecOf(this.#spec.key, {
      topic: storeTopic(host, this.#spec),
      isKey: true,
    });
    return tasks[partitionOf(bufferOf(keyCodec.encode(key)), tasks.length)]!.id;
  }

  /** Returns all local partitions of the store, or undefined during a rebalance or restore. */
  #stores(local: LocalTasks | undefined): Store[] | undefined {
    const { name } = this.#spec;
    const globalStore = this.#instance.host.globalStores.get(name);
    if (globalStore !== undefined) return [globalStore];
    if (local?.isSettled !== true) return undefined;
    const tasks = [...local.tasks.values()].filter(({ layout }) =>
      layout.subTopology.stores.includes(this.#spec),
    );
    const stores = tasks.map(({ running }) => running?.task.store(name));
    return stores.every((store) => store !== undefined) ? stores : undefined;
  }
}

function notLocalError(store: string, taskId: string, local: LocalTasks | undefined): StreamsError {
  const applicationServer = local?.assignor.assignmentData.servers?.[taskId] ?? undefined;
  const location =
    applicationServer === undefined
      ? "on another instance. Set applicationServer on every instance to find out which"
      : `at ${applicationServer}. Ask there`;
  return new StreamsError(
    "KEY_ELSEWHERE",
    `store ${store}: the key belongs to task ${taskId}, which runs ${location}.`,
    { applicationServer },
  );
}
