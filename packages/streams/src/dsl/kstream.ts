// An overload with `Out` applies if the function returns the output type of the given serde.
// Its result type `R` is `Out`, unless the caller declares another. The next overload infers the
// serde's input type.
import type { Topic } from "@naru/client";
import type { Windowed } from "../bytes/windowed-serdes.ts";
import type {
  NoPromise,
  ProcessorRecord,
  ProcessorSupplier,
} from "../processors/user-processor.ts";
import type {
  Aggregated,
  AsyncMapped,
  Grouped,
  Joined,
  Keyed,
  KeysOf,
  Named,
  Now,
  Processed,
  Produced,
  Repartitioned,
  SessionWindows,
  SlidingWindows,
  Stored,
  StreamJoined,
  Suppressed,
  TableJoined,
  TimeWindows,
  TopicFor,
  ValuesOf,
  WithKey,
  WithValue,
} from "./options.ts";

type Some<T> = NonNullable<T>;
/** New keys of this type need no serde. */
type TextKey = string | null | undefined;
type Widened<K> = K extends string ? string : null;
type Pair<K, V> = readonly [key: K, value: V];
type Predicate<K, V> = (key: K, value: V) => boolean;
type Joiner<V, W, K, R> = (left: V, right: W, key: K) => Now<R>;
type Aggregator<K, V, R, In = never> = (key: K, value: V, aggregate: R) => Now<NoInfer<R | In>>;

/**
 * A stream of records, ordered within each partition. After an operator that may change keys, the
 * next grouping or join repartitions the stream. A function result of undefined is treated as null.
 */
export interface KStream<K, V> {
  /** Keeps the records for which the predicate is true. */
  filter<S extends V>(predicate: (key: K, value: V) => value is S, options?: Named): KStream<K, S>;
  filter(predicate: Predicate<K, V>, options?: Named): KStream<K, V>;
  /** Drops the records for which the predicate is true. */
  filterNot(predicate: Predicate<K, V>, options?: Named): KStream<K, V>;
  /** Replaces each record's key. A later join or aggregation repartitions the stream. */
  selectKey<R extends TextKey>(
    mapper: (key: K, value: V) => R,
    options?: WithKey<string>,
  ): KStream<Widened<R>, V>;
  selectKey<Out, R = Out>(
    mapper: (key: K, value: V) => Now<Out>,
    options: KeysOf<Out, R>,
  ): KStream<R, V>;
  selectKey<R>(mapper: (key: K, value: V) => Now<R>, options: Keyed<R>): KStream<R, V>;
  /** Replaces each record's key and value. A later join or aggregation repartitions the stream. */
  map<L extends TextKey, Out, R = Out>(
    mapper: (key: K, value: V) => Pair<L, Now<Out>>,
    options: ValuesOf<Out, R, WithKey<string>>,
  ): KStream<Widened<L>, R>;
  map<L extends TextKey, R>(
    mapper: (key: K, value: V) => Pair<L, Now<R>>,
    options?: WithValue<R> & WithKey<string>,
  ): KStream<Widened<L>, R>;
  map<L, Out, R = Out>(
    mapper: (key: K, value: V) => Pair<Now<L>, Now<Out>>,
    options: KeysOf<L> & ValuesOf<Out, R>,
  ): KStream<L, R>;
  map<L, R>(
    mapper: (key: K, value: V) => Pair<Now<L>, Now<R>>,
    options: WithValue<R> & KeysOf<L>,
  ): KStream<L, R>;
  map<L, R>(
    mapper: (key: K, value: V) => Pair<Now<L>, Now<R>>,
    options: WithValue<R> & Keyed<L>,
  ): KStream<L, R>;
  /** Like `map`, but replaces each record with any number of records. */
  flatMap<L extends TextKey, Out, R = Out>(
    mapper: (key: K, value: V) => Iterable<Pair<L, Now<Out>>>,
    options: ValuesOf<Out, R, WithKey<string>>,
  ): KStream<Widened<L>, R>;
  flatMap<L extends TextKey, R>(
    mapper: (key: K, value: V) => Iterable<Pair<L, Now<R>>>,
    options?: WithValue<R> & WithKey<string>,
  ): KStream<Widened<L>, R>;
  flatMap<L, Out, R = Out>(
    mapper: (key: K, value: V) => Iterable<Pair<Now<L>, Now<Out>>>,
    options: KeysOf<L> & ValuesOf<Out, R>,
  ): KStream<L, R>;
  flatMap<L, R>(
    mapper: (key: K, value: V) => Iterable<Pair<Now<L>, Now<R>>>,
    options: WithValue<R> & Keyed<L>,
  ): KStream<L, R>;
  /** Replaces each record's value. The key is unchanged, so no repartitioning is needed. */
  mapValues<Out, R = Out>(
    mapper: (value: V, key: K) => Now<Out>,
    options: ValuesOf<Out, R>,
  ): KStream<K, R>;
  mapValues<R>(mapper: (value: V, key: K) => Now<R>, options?: WithValue<R>): KStream<K, R>;
  /**
   * Like `mapValues`, but awaits each result, as for a database lookup. Calls run concurrently, and
   * results keep their partition's order. A call can be repeated after a restart or rebalance, even
   * with exactly-once. `signal` aborts when the call times out or its task closes.
   */
  mapValuesAsync<Out, R = Out>(
    mapper: (value: V, key: K, context: { readonly signal: AbortSignal }) => PromiseLike<Now<Out>>,
    options: ValuesOf<Out, R, AsyncMapped<R>>,
  ): KStream<K, R>;
  mapValuesAsync<R>(
    mapper: (value: V, key: K, context: { readonly signal: AbortSignal }) => PromiseLike<R> | R,
    options?: AsyncMapped<R>,
  ): KStream<K, R>;
  /** Like `mapValues`, but replaces each record with any number of records. */
  flatMapValues<Out, R = Out>(
    mapper: (value: V, key: K) => Iterable<Now<Out>>,
    options: ValuesOf<Out, R>,
  ): KStream<K, R>;
  flatMapValues<R>(
    mapper: (value: V, key: K) => Iterable<Now<R>>,
    options?: WithValue<R>,
  ): KStream<K, R>;
  /**
   * Calls `action` for each record. Side effects are not exactly-once and can repeat after a crash.
   */
  peek(action: (key: K, value: V) => NoPromise, options?: Named): KStream<K, V>;
  /**
   * Calls `action` for each record, and ends the stream. A record may be repeated after a failure.
   */
  foreach(action: (key: K, value: V) => NoPromise, options?: Named): void;
  /** Writes `[label]: key, value` to standard output. The default label is the node's name. */
  print(options?: Named & { readonly label?: string }): void;
  /** Routes each record to the first matching branch. "rest" matches all and must be last. */
  split<B extends string>(
    branches: Readonly<Record<B, Predicate<K, V> | "rest">>,
    options?: Named,
  ): Record<B, KStream<K, V>>;
  /** Merges two streams. The result uses this stream's serdes. */
  merge<L extends K, W extends V>(other: KStream<L, W>, options?: Grouped<K, V>): KStream<K, V>;
  /** Repartitions the stream at this point. Optimization never moves this step. */
  repartition(options?: Repartitioned<K, V>): KStream<K, V>;
  /** Writes the records to a topic, using the topic's serdes. */
  to<T extends Topic>(topic: TopicFor<T, K, V>, options?: Produced<K, V>): void;
  to<T extends Topic>(
    extractor: (key: K, value: V, record: ProcessorRecord<K, V>) => TopicFor<T, K, V>,
    options?: Produced<K, V>,
  ): void;
  /** Each record replaces its key's row, and a null value deletes it. */
  toTable(options?: Stored<K, V>): KTable<Some<K>, Some<V>>;
  /** Groups the records by a new key for an aggregation, which repartitions the stream. */
  groupBy(
    selector: (key: K, value: V) => TextKey,
    options?: WithValue<V> & WithKey<string>,
  ): KGroupedStream<string, Some<V>, V>;
  groupBy<Out, R = Out>(
    selector: (key: K, value: V) => Now<Out> | null,
    options: WithValue<V> & KeysOf<Out, R>,
  ): KGroupedStream<Some<R>, Some<V>, V>;
  groupBy<R>(
    selector: (key: K, value: V) => Now<R>,
    options: WithValue<V> & Keyed<R>,
  ): KGroupedStream<Some<R>, Some<V>, V>;
  /** Groups the records by their current key for an aggregation. */
  groupByKey(options?: Grouped<K, V>): KGroupedStream<Some<K>, Some<V>, V>;

  /** Joins each pair of records with equal keys within the window. Nulls are dropped. */
  join<L extends K | null, W, Out, R = Out>(
    other: KStream<L, W>,
    joiner: Joiner<Some<V>, Some<W>, Some<K>, Out>,
    options: ValuesOf<Out, R, StreamJoined<K, V, NoInfer<W>, R>>,
  ): KStream<Some<K>, R>;
  join<L extends K | null, W, R>(
    other: KStream<L, W>,
    joiner: Joiner<Some<V>, Some<W>, Some<K>, R>,
    options: StreamJoined<K, V, NoInfer<W>, R>,
  ): KStream<Some<K>, R>;
  /** Joins each record with the table's current row for its key, if there is one. */
  join<W, Out, R = Out>(
    table: KTable<Some<K>, W>,
    joiner: Joiner<Some<V>, W, Some<K>, Out>,
    options: ValuesOf<Out, R, Joined<K, V, R>>,
  ): KStream<Some<K>, R>;
  join<W, R>(
    table: KTable<Some<K>, W>,
    joiner: Joiner<Some<V>, W, Some<K>, R>,
    options?: Joined<K, V, R>,
  ): KStream<Some<K>, R>;
  /** Joins with a global table by any lookup key, without repartitioning. */
  join<L, W, Out, R = Out>(
    table: GlobalKTable<L, W>,
    keySelector: (key: K, value: Some<V>) => NoInfer<L> | null,
    joiner: Joiner<Some<V>, W, K, Out>,
    options: ValuesOf<Out, R>,
  ): KStream<K, R>;
  join<L, W, R>(
    table: GlobalKTable<L, W>,
    keySelector: (key: K, value: Some<V>) => NoInfer<L> | null,
    joiner: Joiner<Some<V>, W, K, R>,
    options?: WithValue<R>,
  ): KStream<K, R>;
  /** Like `join`, but also emits an unmatched record once stream time has closed its window. */
  leftJoin<L extends K | null, W, Out, R = Out>(
    other: KStream<L, W>,
    joiner: Joiner<Some<V>, W | null, K, Out>,
    options: ValuesOf<Out, R, StreamJoined<K, V, NoInfer<W>, R>>,
  ): KStream<K, R>;
  leftJoin<L extends K | null, W, R>(
    other: KStream<L, W>,
    joiner: Joiner<Some<V>, W | null, K, R>,
    options: StreamJoined<K, V, NoInfer<W>, R>,
  ): KStream<K, R>;
  leftJoin<W, Out, R = Out>(
    table: KTable<Some<K>, W>,
    joiner: Joiner<Some<V>, W | null, K, Out>,
    options: ValuesOf<Out, R, Joined<K, V, R>>,
  ): KStream<K, R>;
  leftJoin<W, R>(
    table: KTable<Some<K>, W>,
    joiner: Joiner<Some<V>, W | null, K, R>,
    options?: Joined<K, V, R>,
  ): KStream<K, R>;
  leftJoin<L, W, Out, R = Out>(
    table: GlobalKTable<L, W>,
    keySelector: (key: K, value: Some<V>) => NoInfer<L> | null,
    joiner: Joiner<Some<V>, W | null, K, Out>,
    options: ValuesOf<Out, R>,
  ): KStream<K, R>;
  leftJoin<L, W, R>(
    table: GlobalKTable<L, W>,
    keySelector: (key: K, value: Some<V>) => NoInfer<L> | null,
    joiner: Joiner<Some<V>, W | null, K, R>,
    options?: WithValue<R>,
  ): KStream<K, R>;
  /** Like `join`, but also emits the unmatched records of both streams when their windows close. */
  outerJoin<L extends K | null, W, Out, R = Out>(
    other: KStream<L, W>,
    joiner: Joiner<V | null, W | null, K | null, Out>,
    options: ValuesOf<Out, R, StreamJoined<K, V, NoInfer<W>, R>>,
  ): KStream<K | null, R>;
  outerJoin<L extends K | null, W, R>(
    other: KStream<L, W>,
    joiner: Joiner<V | null, W | null, K | null, R>,
    options: StreamJoined<K, V, NoInfer<W>, R>,
  ): KStream<K | null, R>;

  /** Applies a Processor API processor. Specify its output types: `process<string, Alert>(...)`. */
  process<L extends string | null = string, R = unknown>(
    supplier: ProcessorSupplier<K, V, L, R>,
    options?: Processed<R>,
  ): KStream<L, R>;
  process<L, R = unknown>(
    supplier: ProcessorSupplier<K, V, L, R>,
    options: Processed<R> & Keyed<L>,
  ): KStream<L, R>;
  /**
   * Like `process`, but without key changes or repartitioning. Forwarding another key is an error.
   */
  processValues<R = V>(
    supplier: ProcessorSupplier<K, V, K, R>,
    options?: Processed<R>,
  ): KStream<K, R>;
}

/** A table of the latest value per key. If it has a store, query it with `streams.store(table)`. */
export interface KTable<K, V> {
  /** Filters rows. A row that no longer matches is deleted downstream. */
  filter<S extends V>(
    predicate: (key: K, value: V) => value is S,
    options?: Stored<K, V>,
  ): KTable<K, S>;
  filter(predicate: Predicate<K, V>, options?: Stored<K, V>): KTable<K, V>;
  /** Removes the rows for which the predicate is true. */
  filterNot(predicate: Predicate<K, V>, options?: Stored<K, V>): KTable<K, V>;
  /** Without a store, `mapper` also runs for old values and for each lookup of a join. */
  mapValues<Out, R = Out>(
    mapper: (value: V, key: K) => Now<Out> | null,
    options: ValuesOf<Out, R, Stored<K, R>>,
  ): KTable<K, Some<R>>;
  mapValues<R>(mapper: (value: V, key: K) => Now<R>, options?: Stored<K, R>): KTable<K, Some<R>>;
  toStream<R extends TextKey>(
    mapper: (key: K, value: V | null) => R,
    options?: WithKey<string>,
  ): KStream<Widened<R>, V | null>;
  toStream<Out, R = Out>(
    mapper: (key: K, value: V | null) => Now<Out>,
    options: KeysOf<Out, R>,
  ): KStream<R, V | null>;
  toStream<R>(mapper: (key: K, value: V | null) => Now<R>, options: Keyed<R>): KStream<R, V | null>;
  /** Returns the table's changes as a stream. A null value means that the row was deleted. */
  toStream(options?: Named): KStream<K, V | null>;
  /** Groups the rows by a new key for an aggregation, which repartitions them. */
  groupBy<Out, R = Out>(
    selector: (key: K, value: V) => Pair<TextKey, Now<Out>>,
    options: ValuesOf<Out, R, WithKey<string>>,
  ): KGroupedTable<string, Some<R>>;
  groupBy<R>(
    selector: (key: K, value: V) => Pair<TextKey, Now<R>>,
    options?: WithValue<R> & WithKey<string>,
  ): KGroupedTable<string, Some<R>>;
  groupBy<L, Out, R = Out>(
    selector: (key: K, value: V) => Pair<Now<L>, Now<Out>>,
    options: KeysOf<L> & ValuesOf<Out, R>,
  ): KGroupedTable<Some<L>, Some<R>>;
  groupBy<L, R>(
    selector: (key: K, value: V) => Pair<Now<L>, Now<R>>,
    options: WithValue<R> & Keyed<L>,
  ): KGroupedTable<Some<L>, Some<R>>;
  /** Joins the rows that both tables have. An update of either side updates the result. */
  join<W, Out, R = Out>(
    other: KTable<K, W>,
    joiner: Joiner<V, W, K, Out>,
    options: ValuesOf<Out, R, Stored<K, R>>,
  ): KTable<K, Some<R>>;
  join<W, R>(
    other: KTable<K, W>,
    joiner: Joiner<V, W, K, R>,
    options?: Stored<K, R>,
  ): KTable<K, Some<R>>;
  // A call such as `table[kind](...)` compiles only if its methods have an identical overload.
  join<W, R>(
    other: KTable<K, W>,
    joiner: Joiner<V, W | null, K, R>,
    options?: Stored<K, R>,
  ): KTable<K, Some<R>>;
  join<W, R>(
    other: KTable<K, W>,
    joiner: Joiner<V | null, W | null, K, R>,
    options?: Stored<K, R>,
  ): KTable<K, Some<R>>;
  /** Joins each row with the row that its foreign key refers to, without co-partitioning. */
  join<F, W, Out, R = Out>(
    other: KTable<F, W>,
    foreignKeyExtractor: (value: V, key: K) => NoInfer<F> | null | undefined,
    joiner: Joiner<V, W, K, Out>,
    options: ValuesOf<Out, R, TableJoined<K, F, R>>,
  ): KTable<K, Some<R>>;
  join<F, W, R>(
    other: KTable<F, W>,
    foreignKeyExtractor: (value: V, key: K) => NoInfer<F> | null | undefined,
    joiner: Joiner<V, W, K, R>,
    options?: TableJoined<K, F, R>,
  ): KTable<K, Some<R>>;
  /** Like `join`, but keeps this table's rows that have no match. */
  leftJoin<W, Out, R = Out>(
    other: KTable<K, W>,
    joiner: Joiner<V, W | null, K, Out>,
    options: ValuesOf<Out, R, Stored<K, R>>,
  ): KTable<K, Some<R>>;
  leftJoin<W, R>(
    other: KTable<K, W>,
    joiner: Joiner<V, W | null, K, R>,
    options?: Stored<K, R>,
  ): KTable<K, Some<R>>;
  leftJoin<W, R>(
    other: KTable<K, W>,
    joiner: Joiner<V | null, W | null, K, R>,
    options?: Stored<K, R>,
  ): KTable<K, Some<R>>;
  /** Joins on a foreign key, and keeps the rows whose foreign key is null or has no match. */
  leftJoin<F, W, Out, R = Out>(
    other: KTable<F, W>,
    foreignKeyExtractor: (value: V, key: K) => NoInfer<F> | null | undefined,
    joiner: Joiner<V, W | null, K, Out>,
    options: ValuesOf<Out, R, TableJoined<K, F, R>>,
  ): KTable<K, Some<R>>;
  leftJoin<F, W, R>(
    other: KTable<F, W>,
    foreignKeyExtractor: (value: V, key: K) => NoInfer<F> | null | undefined,
    joiner: Joiner<V, W | null, K, R>,
    options?: TableJoined<K, F, R>,
  ): KTable<K, Some<R>>;
  /** Like `join`, but keeps the rows of either table that have no match. */
  outerJoin<W, Out, R = Out>(
    other: KTable<K, W>,
    joiner: Joiner<V | null, W | null, K, Out>,
    options: ValuesOf<Out, R, Stored<K, R>>,
  ): KTable<K, Some<R>>;
  outerJoin<W, R>(
    other: KTable<K, W>,
    joiner: Joiner<V | null, W | null, K, R>,
    options?: Stored<K, R>,
  ): KTable<K, Some<R>>;
  /** Emits one final result per window, when a later record in the same task closes the window. */
  suppress(
    options: [K] extends [Windowed<unknown>] ? Suppressed : ["suppress needs windowedBy above it"],
  ): KTable<K, V>;
  /** Returns the name given to the table's store, or null if it has none. */
  queryableStoreName(): string | null;
}

/** A table that is fully replicated on every instance. */
export interface GlobalKTable<K, V> {
  readonly isGlobal: true;
  /** Used only for type inference. Has no runtime value. */
  readonly rowType?: Pair<K, V>;
  /** Returns the store's name for interactive queries, or null if it is not queryable. */
  queryableStoreName(): string | null;
}

/** The aggregates of a stream, by key or by windowed key `T`. A null result deletes the row. */
export interface Aggregates<K, V, T> {
  /** Counts records. The result uses `serdes.long`. */
  count(options?: Stored<K, number>): KTable<T, number>;
  /** Combines each key's values. The first value becomes the initial aggregate. */
  reduce(
    reducer: (aggregate: Some<V>, value: V) => V | null,
    options?: Stored<K, V>,
  ): KTable<T, Some<V>>;
  /** Folds each key's values into an aggregate, which starts as the result of `initializer`. */
  aggregate<In, Out, R = Out>(
    initializer: () => Now<Out>,
    aggregator: Aggregator<K, V, R, In>,
    options: Aggregated<K, In, Out, R>,
  ): KTable<T, Some<R>>;
  aggregate<R>(
    initializer: () => Now<R>,
    aggregator: Aggregator<K, V, R>,
    options?: Stored<K, R>,
  ): KTable<T, Some<R>>;
}

/**
 * A grouped stream. Records with a null key are dropped. Records with a null value are also
 * dropped, except that, as in Java, they reach tumbling, hopping and session windows, whose values
 * have the type `All`.
 */
export interface KGroupedStream<K, V, All = V> extends Aggregates<K, V, K> {
  /** Divides each key's records into windows, which are aggregated separately. */
  windowedBy(windows: TimeWindows): TimeWindowedKStream<K, All>;
  windowedBy(windows: SlidingWindows): TimeWindowedKStream<K, V>;
  windowedBy(windows: SessionWindows): SessionWindowedKStream<K, All>;
}

/** A grouped stream in time windows or sliding windows. */
export type TimeWindowedKStream<K, V> = Aggregates<K, V, Windowed<K>>;

/** A grouped stream in session windows. */
export interface SessionWindowedKStream<K, V> extends Omit<TimeWindowedKStream<K, V>, "aggregate"> {
  /** `merger` combines the aggregates of two sessions that a record has connected. */
  aggregate<In, Out, R = Out>(
    initializer: () => Now<Out>,
    aggregator: Aggregator<K, V, R, In>,
    merger: Aggregator<K, R, R, In>,
    options: Aggregated<K, In, Out, R>,
  ): KTable<Windowed<K>, Some<R>>;
  aggregate<R>(
    initializer: () => Now<R>,
    aggregator: Aggregator<K, V, R>,
    merger: Aggregator<K, R, R>,
    options?: Stored<K, R>,
  ): KTable<Windowed<K>, Some<R>>;
}

/** When a row changes, its old value is subtracted from its group and the new one is added. */
export interface KGroupedTable<K, V> {
  /** Counts the rows of each group. */
  count(options?: Stored<K, number>): KTable<K, number>;
  /** Combines each group's values. An update subtracts the row's old value and adds the new one. */
  reduce(
    adder: (aggregate: V, value: V) => V | null,
    subtractor: (aggregate: V, value: V) => V | null,
    options?: Stored<K, V>,
  ): KTable<K, V>;
  /**
   * Like `reduce`, but the aggregate has its own type and starts as the result of `initializer`.
   */
  aggregate<In, Out, R = Out>(
    initializer: () => Now<Out>,
    adder: Aggregator<K, V, R, In>,
    subtractor: Aggregator<K, V, R, In>,
    options: Aggregated<K, In, Out, R>,
  ): KTable<K, Some<R>>;
  aggregate<R>(
    initializer: () => Now<R>,
    adder: Aggregator<K, V, R>,
    subtractor: Aggregator<K, V, R>,
    options?: Stored<K, R>,
  ): KTable<K, Some<R>>;
}
