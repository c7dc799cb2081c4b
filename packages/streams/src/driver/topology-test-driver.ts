import type { Topic } from "@naru/client";
import type { Windowed } from "../bytes/windowed-serdes.ts";
import type { GlobalKTable, KTable } from "../dsl/kstream.ts";
import type { Read, Written } from "../dsl/options.ts";
import { storeNameFor, unknownStore } from "../dsl/stores.ts";
import { topologyOf, type StreamsBuilder } from "../dsl/streams-builder.ts";
import { streamsSettings, type StreamsOptions } from "../options/streams-options.ts";
import type { StoreBuilder } from "../processors/user-processor.ts";
import {
  stateStoreOf,
  type KeyValueStore,
  type SessionStore,
  type ValueAndTimestamp,
  type WindowStore,
} from "../state/state-stores.ts";
import type { StoreShape } from "../state/store-spec.ts";
import { NO_HEADERS } from "../stream-record.ts";
import { throwUnsupported, StreamsError } from "../streams-error.ts";
import type { StreamsMetrics } from "../task/task-host.ts";
import type { Topology } from "../topology/topology.ts";
import { driverSerde } from "./driver-serdes.ts";
import { Loopback } from "./loopback.ts";
import { checkTimeStep, TestInputTopic, TestOutputTopic, type TestTimes } from "./test-topics.ts";

/** The application's options. `applicationId` defaults to "test". */
export interface TestDriverOptions extends Partial<StreamsOptions> {
  /** The driver's initial wall-clock time, in ms since the epoch. Default: 0. */
  readonly initialWallClockMs?: number;
  /**
   * Passes values through schema registry serdes unchanged, without validation, conversion or
   * defaults. Default: false.
   */
  readonly skipRegistrySerdes?: boolean;
}

/** Typed structurally, because under `require` this entry point has separate declarations. */
type BuilderOrTopology = { build(): { describe(): string } } | { describe(): string };
type KeyValueHandle<K, V> =
  | KTable<K, V>
  | GlobalKTable<K, V>
  | StoreBuilder<KeyValueStore<K, V>>
  | string;
type WindowedHandle<K, V, S> = KTable<Windowed<K>, V> | StoreBuilder<S> | string;

/**
 * Runs a topology without a broker: synchronously, on virtual time, with one partition per topic
 * and all stores in memory. Rejects values that do not survive a round trip through their JSON
 * serde. Schema registry serdes run with their own `schema`, without a registry. Other serdes with
 * `async: true` are never called, and their values pass through unchanged.
 *
 * @example
 * ```ts
 * import { serdes, topic } from "naru/client";
 * import { StreamsBuilder } from "naru/streams";
 * import { TopologyTestDriver } from "naru/streams/testing";
 *
 * const words = topic("words", { key: serdes.string, value: serdes.string });
 * const lengths = topic("lengths", { key: serdes.string, value: serdes.long });
 * const builder = new StreamsBuilder();
 * builder.stream(words).mapValues((word) => word?.length ?? 0).to(lengths);
 *
 * using driver = new TopologyTestDriver(builder);
 * driver.inputTopic(words).pipeInput("key", "four");
 * console.log(driver.outputTopic(lengths).readValue()); // 4
 * ```
 */
export class TopologyTestDriver implements Disposable {
  readonly #loopback: Loopback;
  #nowMs: number;

  constructor(
    topology: BuilderOrTopology,
    { initialWallClockMs = 0, skipRegistrySerdes, ...options }: TestDriverOptions = {},
  ) {
    this.#nowMs = initialWallClockMs;
    this.#loopback = new Loopback(
      {
        settings: streamsSettings({
          applicationId: "test",
          processingGuarantee: "at_least_once",
          ...options,
        }),
        plan: topologyOf(topology as StreamsBuilder | Topology, options).plan,
        nowMs: () => this.#nowMs,
        wrapSerde: (serde, use) => driverSerde(serde, use, { skipRegistrySerdes }),
      },
      { skipRegistrySerdes },
    );
  }

  /** Like Java's `createInputTopic`. Timestamps start at the wall clock unless `options` is set. */
  inputTopic<T extends Topic>(
    topic: T,
    options: TestTimes = {},
  ): TestInputTopic<Written<T["key"]>, Written<T["value"]>> {
    return new TestInputTopic(this.#loopback, topic, options);
  }

  /** Like Java's `createOutputTopic`. Internal topics can be read by their full names. */
  outputTopic<T extends Topic>(topic: T): TestOutputTopic<Read<T["key"]>, Read<T["value"]>> {
    return new TestOutputTopic(this.#loopback, topic);
  }

  /**
   * Advances the wall clock and calls the punctuators that become due. Stream time is unchanged.
   */
  advanceWallClockTime(ms: number): void {
    this.#loopback.checkSettled();
    this.#nowMs += checkTimeStep(ms);
    this.#loopback.settle(() => this.#loopback.task.pipeline.advanceWallClock(this.#nowMs));
  }

  /**
   * Resolves when all piped records are processed, or rejects with a StreamsError. Needed only for
   * `mapValuesAsync`, before reading results. Its `timeoutMs` uses real time.
   */
  settled(): Promise<void> {
    return this.#loopback.settled();
  }

  /** Returns the topics that have received a record, including internal topics. */
  producedTopicNames(): Set<string> {
    return new Set(this.#loopback.written.keys());
  }

  /** Returns every store of the topology, by name. */
  getAllStateStores(): Map<string, unknown> {
    return new Map(
      Array.from(this.#loopback.stores.keys(), (name) => [name, this.getStateStore(name)]),
    );
  }

  /** Returns a store of any type to read or write. Throws UNKNOWN_STORE, like the methods below. */
  getStateStore<S>(store: StoreBuilder<S> | string): S {
    return this.#store(store) as S;
  }

  /** Returns a key-value store. */
  getKeyValueStore<K, V>(store: KeyValueHandle<K, V>): KeyValueStore<K, V> {
    return this.#store(store, "keyValue") as KeyValueStore<K, V>;
  }

  /** Returns a key-value store whose values include their timestamps. */
  getTimestampedKeyValueStore<K, V>(
    store: KeyValueHandle<K, V>,
  ): KeyValueStore<K, ValueAndTimestamp<V>> {
    return this.#store(store, "keyValue", { isTimestamped: true }) as KeyValueStore<
      K,
      ValueAndTimestamp<V>
    >;
  }

  /** Returns a window store. */
  getWindowStore<K, V>(store: WindowedHandle<K, V, WindowStore<K, V>>): WindowStore<K, V> {
    return this.#store(store, "window") as WindowStore<K, V>;
  }

  /** Returns a window store whose values include their timestamps. */
  getTimestampedWindowStore<K, V>(
    store: WindowedHandle<K, V, WindowStore<K, V>>,
  ): WindowStore<K, ValueAndTimestamp<V>> {
    return this.#store(store, "window", { isTimestamped: true }) as WindowStore<
      K,
      ValueAndTimestamp<V>
    >;
  }

  /** Returns a session store. */
  getSessionStore<K, V>(store: WindowedHandle<K, V, SessionStore<K, V>>): SessionStore<K, V> {
    return this.#store(store, "session") as SessionStore<K, V>;
  }

  /** Throws NOT_YET. */
  getVersionedKeyValueStore(_name: string): never {
    return throwUnsupported("A versioned store", "Use getTimestampedKeyValueStore.");
  }

  /** Returns a snapshot of the metrics. */
  metrics(): StreamsMetrics {
    return { ...this.#loopback.host.metrics };
  }

  /** Closes the processors. */
  close(): void {
    this.#loopback.task.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  #store(
    handle: object | string,
    kind?: StoreShape["kind"],
    options?: { isTimestamped: boolean },
  ): unknown {
    this.#loopback.checkSettled();
    const name = storeNameFor(handle);
    const { stores } = this.#loopback;
    const store = stores.get(name) ?? unknownStore(name, stores.keys());

    const actualKind = store.options.spec.shape.kind;
    if (actualKind !== (kind ?? actualKind))
      throw new StreamsError(
        "UNKNOWN_STORE",
        `store ${name}: it is a ${actualKind} store, expected a ${kind} store.`,
      );

    return stateStoreOf(
      store,
      () => ({ timestamp: 0, headers: NO_HEADERS, origin: undefined }),
      options,
    );
  }
}
