import type { RecordHeaders, Serde, Topic } from "@naru/client";
import type { StoreBuilder } from "../processors/user-processor.ts";
import type { RecordMetadata } from "../stream-record.ts";

/** The result of a function in a topology: a promise does not compile. */
export type Now<T> = T extends PromiseLike<unknown> ? ["a function here must not be async"] : T;

/** The values that a serde gives. */
export type Read<S> = S extends Serde<never, infer Out> ? Out : never;
/** The values that a serde takes. */
export type Written<S> = S extends Serde<infer In, unknown> ? In : never;

/** A topic whose serdes take these keys and values. */
export type TopicFor<T extends Topic, K, V> = T &
  ([K, V] extends [Written<T["key"]> | null | undefined, Written<T["value"]> | null | undefined]
    ? unknown
    : ["the serdes of this topic do not take the stream's keys and values"]);

/** A serde for values of a type. It never sees null. */
export type SerdeFor<T> = Serde<NonNullable<T>>;

/** Java's `Named`. */
export interface Named {
  /** The node's name in place of a generated one. Internal topics are named after it, too. */
  readonly name?: string;
}

export interface WithKey<K> extends Named {
  /** The serde of the keys from here on. New keys are strings without it. */
  readonly key?: SerdeFor<K>;
}

export interface WithValue<V> extends Named {
  /** The serde of the values from here on. New values are JSON without it. */
  readonly value?: SerdeFor<V>;
}

/** Java's `Grouped`: name and serdes of the repartition topic. */
export interface Grouped<K, V> extends WithKey<K>, WithValue<V> {}

/** New keys that are no strings must name their serde. */
export interface Keyed<K> extends Named {
  readonly key: SerdeFor<K>;
}

export interface StoreOptions {
  /** Default: as `defaultDslStore` says. */
  readonly type?: "disk" | "memory";
  /** Whether the record cache holds updates back. Default: true for tables, else false. */
  readonly caching?: boolean;
  /** Topic configuration for the changelog, or false for none: then a moved task starts empty. */
  readonly logging?: Readonly<Record<string, string>> | false;
}

/** Java's `Named` and `Materialized`. */
export interface Stored<K, V> extends Grouped<K, V> {
  /** The store's name, which names its changelog: `<applicationId>-<name>-changelog`. */
  readonly store?:
    | string
    | (StoreOptions & {
        readonly name?: string;
        /** Of windows: how long they can be queried. Default, and least: until they close. */
        readonly retentionMs?: number;
      });
}

/** Java's `Consumed`. */
export interface Consumed<K, V> extends Named {
  /**
   * Gives a record's time in milliseconds since 1970; a negative one drops it. Default: the
   * record's own timestamp. `partitionTime` is the highest so far, -1 at first.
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
  /**
   * The start of reading when the application has no offset yet. Default: that of the application.
   */
  readonly autoOffsetReset?: "earliest" | "latest";
}

/** Java's `Produced`. */
export interface Produced<K, V> extends Named {
  /** Default: murmur2 of the key; of a windowed key, without its window. */
  readonly partitioner?: (topic: string, key: K, value: V, numPartitions: number) => number;
}

/** Java's `Repartitioned`. */
export interface Repartitioned<K, V> extends Grouped<K, V>, Produced<K, V> {
  /** Default: as many as the topics that the stream comes from. */
  readonly numberOfPartitions?: number;
}

/** Java's `Joined`. `value` is the serde of the results. */
export interface Joined<K, V, R> extends Grouped<K, R> {
  /** The serde of this stream's values in the join's topic and store. */
  readonly leftValue?: SerdeFor<V>;
}

export interface Grace {
  /** The stream time that a window stays open behind its end, for late records. No default. */
  readonly graceMs: number;
}

/**
 * The other stream's record lies at most so long before and after this one's, both ends included.
 */
export type JoinWindows = Grace &
  ({ readonly withinMs: number } | { readonly beforeMs: number; readonly afterMs: number });

/** Java's `JoinWindows` and `StreamJoined`. */
export type StreamJoined<K, V, W, R> = JoinWindows &
  Joined<K, V, R> & {
    readonly rightValue?: SerdeFor<W>;
    /** The first part of the names of the join's stores. */
    readonly store?: string | (Omit<StoreOptions, "caching"> & { readonly name?: string });
  };

/** Tumbling windows; with `advanceMs`, hopping ones. */
export interface TimeWindows extends Grace {
  readonly sizeMs: number;
  readonly advanceMs?: number;
}

/** A window for each set of records that lie at most `differenceMs` apart (KIP-450). */
export interface SlidingWindows extends Grace {
  readonly differenceMs: number;
}

/** A window for each run of records with no pause longer than `inactivityGapMs`. */
export interface SessionWindows extends Grace {
  readonly inactivityGapMs: number;
}

export type Windows = TimeWindows | SlidingWindows | SessionWindows;

/** Java's `Suppressed.untilWindowCloses(unbounded())`. */
export interface Suppressed extends Named {
  readonly until: "windowCloses";
}

export interface Processed<V> extends WithValue<V> {
  /** The stores that the processor uses; by name those of `builder.addStateStore`. */
  readonly stores?: readonly (StoreBuilder<unknown> | string)[];
}
