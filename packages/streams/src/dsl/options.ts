import type { InOf, RecordHeaders, Serde, Topic } from "@naru/client";
import type { StoreBuilder } from "../processors/user-processor.ts";
import type { RecordMetadata } from "../stream-record.ts";

/** The result type of a function in a topology. Returning a promise is a compile error. */
export type Now<T> = T extends PromiseLike<unknown> ? ["a function here must not be async"] : T;

/** The type that a serde deserializes to. */
export type Read<S> = S extends Serde<never, infer Out> ? Out : never;
/** The type that a serde serializes. */
export type Written<S> = InOf<S>;

/** A topic whose serdes accept these key and value types. */
export type TopicFor<T extends Topic, K, V> = T &
  ([K, V] extends [Written<T["key"]> | null | undefined, Written<T["value"]> | null | undefined]
    ? unknown
    : ["the serdes of this topic do not take the stream's keys and values"]);

/** A serde for a type. It never receives null. */
export type SerdeFor<T> = Serde<NonNullable<T>>;

/**
 * A serde from which an operator infers only the output type, which must be known. The second
 * member excludes null where a serde, such as `serdes.json()`, takes its type from the function.
 */
export type SerdeOf<Out> = Pick<Serde<Out>, "deserialize"> &
  Pick<SerdeFor<Out>, "deserialize"> &
  (unknown extends Out ? { readonly hasKnownOutput: true } : unknown);

/** Options for new keys of type `K`, with a serde that deserializes to `Out`. */
export type KeysOf<Out, K = Out> = NoInfer<Keyed<K>> & { readonly key: SerdeOf<Out> };

/** Options for new values of type `V`, with a serde that deserializes to `Out`. */
export type ValuesOf<Out, V, Options = Named> = NoInfer<Options & WithValue<V>> & {
  readonly value: SerdeOf<Out>;
};

/** Options of `aggregate` with a value serde. An aggregator may also return its input type. */
export type Aggregated<K, In, Out, V> = ValuesOf<Out, V, Stored<K, V>> & {
  readonly value: Pick<Serde<In>, "serialize">;
};

/** Java's `Named`. */
export interface Named {
  /** The node's name, instead of a generated one. Also used in the names of internal topics. */
  readonly name?: string;
}

/** Options of an operator that changes the key. */
export interface WithKey<K> extends Named {
  /** The key serde for downstream operators. Default for new keys: string. */
  readonly key?: SerdeFor<K>;
}

/** Options of an operator that changes the value. */
export interface WithValue<V> extends Named {
  /** The value serde for downstream operators. Default for new values: JSON. */
  readonly value?: SerdeFor<V>;
}

/** Options of `mapValuesAsync`. */
export interface AsyncMapped<V> extends WithValue<V> {
  /** Maximum calls in flight in one instance, across all its partitions. Default: 10. */
  readonly concurrency?: number;
  /** Maximum duration of an attempt, which then fails with a `TimeoutError`. Default: 30,000. */
  readonly timeoutMs?: number;
  /**
   * Selects the errors that are retried for up to `taskTimeoutMs` before the exception handler is
   * called. A timeout has the name `TimeoutError`. `() => false` disables retries. Default: errors
   * with `retriable: true`.
   */
  readonly retryIf?: (
    error: Error & { readonly code?: unknown; readonly retriable?: unknown },
  ) => boolean;
}

/** Java's `Grouped`: name and serdes of the repartition topic. */
export interface Grouped<K, V> extends WithKey<K>, WithValue<V> {}

/** Options for operators that create keys. Keys that are not strings require a serde. */
export interface Keyed<K> extends Named {
  readonly key: SerdeFor<K>;
}

/** Options of a state store. */
export interface StoreOptions {
  /** The store type. Default: set by `defaultDslStore`. */
  readonly type?: "disk" | "memory";
  /** Whether the record cache buffers updates. Default: true for tables, otherwise false. */
  readonly caching?: boolean;
  /**
   * Changelog topic configuration. False disables the changelog, so a reassigned task starts empty.
   */
  readonly logging?: Readonly<Record<string, string>> | false;
}

/** Java's `Named` and `Materialized`. */
export interface Stored<K, V> extends Grouped<K, V> {
  /** The store's name, which names its changelog: `<applicationId>-<name>-changelog`. */
  readonly store?:
    | string
    | (StoreOptions & {
        readonly name?: string;
        /**
         * How long windows remain queryable. The default and minimum is until the window closes.
         */
        readonly retentionMs?: number;
      });
}

/** Java's `Consumed`. */
export interface Consumed<K, V> extends Named {
  /**
   * Returns a record's time in ms since the epoch. A negative result drops the record. Default: the
   * record's timestamp. `partitionTime` is the highest time so far, initially -1.
   */
  readonly timestampExtractor?: (
    record: RecordMetadata & {
      readonly key: K | null;
      readonly value: V | null;
      readonly timestamp: number;
      readonly headers: RecordHeaders;
    },
    partitionTime: number,
  ) => number;
  /** Where to start when there is no committed offset. Default: the application's setting. */
  readonly autoOffsetReset?: "earliest" | "latest";
}

/** Java's `Produced`. */
export interface Produced<K, V> extends Named {
  /** Default: murmur2 hash of the key. For a windowed key, the window is excluded. */
  readonly partitioner?: (topic: string, key: K, value: V, numPartitions: number) => number;
}

/** Java's `Repartitioned`. */
export interface Repartitioned<K, V> extends Grouped<K, V>, Produced<K, V> {
  /** Default: the partition count of the stream's source topics. */
  readonly numberOfPartitions?: number;
}

/** Java's `Joined`. `value` is the serde of the results. */
export interface Joined<K, V, R> extends Grouped<K, R> {
  /** The serde of this stream's values in the join's topic and store. */
  readonly leftValue?: SerdeFor<V>;
}

/** Java's `TableJoined` and `Materialized`, for a join on a foreign key of type `F`. */
export interface TableJoined<K, F, R> extends Stored<K, R> {
  /** The partitioner that the other table's topic was written with. Default: murmur2 hash. */
  readonly otherPartitioner?: (topic: string, key: F, value: null, numPartitions: number) => number;
}

/** The option that all kinds of windows have. */
export interface Grace {
  /**
   * Grace period: how long in stream time a window accepts late records after its end. Required.
   */
  readonly graceMs: number;
}

/** How far before and after a record the other stream's records can be. Bounds are inclusive. */
export type JoinWindows = Grace &
  ({ readonly withinMs: number } | { readonly beforeMs: number; readonly afterMs: number });

/** Java's `JoinWindows` and `StreamJoined`. */
export type StreamJoined<K, V, W, R> = JoinWindows &
  Joined<K, V, R> & {
    readonly rightValue?: SerdeFor<W>;
    /** The name prefix of the join's stores. */
    readonly store?: string | (Omit<StoreOptions, "caching"> & { readonly name?: string });
  };

/** Tumbling windows; with `advanceMs`, hopping ones. */
export interface TimeWindows extends Grace {
  readonly sizeMs: number;
  readonly advanceMs?: number;
}

/** Sliding windows, which group records that are at most `differenceMs` apart (KIP-450). */
export interface SlidingWindows extends Grace {
  readonly differenceMs: number;
}

/** Session windows, which end after a gap longer than `inactivityGapMs`. */
export interface SessionWindows extends Grace {
  readonly inactivityGapMs: number;
}

/** The definition of the windows of an aggregation. */
export type Windows = TimeWindows | SlidingWindows | SessionWindows;

/** Java's `Suppressed.untilWindowCloses(unbounded())`. */
export interface Suppressed extends Named {
  readonly until: "windowCloses";
}

/** Options of an operator that runs a custom processor. */
export interface Processed<V> extends WithValue<V> {
  /**
   * The stores that the processor uses. Stores from `builder.addStateStore` can be given by name.
   */
  readonly stores?: readonly (StoreBuilder<unknown> | string)[];
}
