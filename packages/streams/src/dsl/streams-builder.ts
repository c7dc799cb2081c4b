import type { Topic } from "@naru/client";
import { inheritedSerdes } from "../bytes/internal-serdes.ts";
import type { StoreBuilder } from "../processors/user-processor.ts";
import { throwInvalidTopology, throwUnsupported } from "../streams-error.ts";
import { Graph } from "../topology/graph.ts";
import type { SourceNode } from "../topology/plan.ts";
import { Topology } from "../topology/topology.ts";
import { serdesOf, storeNameOf, storeSpec, type AnyStored } from "./flow.ts";
import { kstream, ktable } from "./fluent.ts";
import type { GlobalKTable, KStream, KTable } from "./kstream.ts";
import type { Consumed, Read, Stored } from "./options.ts";
import { checkedTopic } from "./stream-operators.ts";
import { materializedTable, writeTableSource } from "./table-operators.ts";

type Key<T extends Topic> = Read<T["key"]>;
type Value<T extends Topic> = Read<T["value"]>;
type TableOptions<T extends Topic> = Consumed<Key<T>, Value<T>> & Stored<Key<T>, Value<T>>;
type SourceOptions = AnyStored & Pick<SourceNode, "timestampExtractor" | "autoOffsetReset">;

/** Options of `StreamsBuilder.build`. */
export interface BuildOptions {
  /** "none" (default), "all", "naru", or a comma-separated list of Java's three optimizations. */
  readonly topologyOptimization?: string | undefined;
}

/**
 * Builds a topology, starting from its source topics. Its methods, and those of its streams and
 * tables, throw a StreamsError with code INVALID_TOPOLOGY or NOT_YET.
 *
 * @example
 * ```ts
 * import { serdes, topic } from "naru/client";
 * import { StreamsBuilder } from "naru/streams";
 *
 * const builder = new StreamsBuilder();
 * builder
 *   .stream(topic("clicks", { key: serdes.string, value: serdes.string }))
 *   .groupByKey()
 *   .count()
 *   .toStream()
 *   .to(topic("click-counts", { key: serdes.string, value: serdes.long }));
 * ```
 */
export class StreamsBuilder {
  readonly #graph = new Graph();

  /**
   * Creates a stream from one or more topics. Downstream operators use the first topic's serdes.
   */
  stream<T extends Topic>(
    topics: T | readonly T[],
    options: Consumed<Key<T>, Value<T>> = {},
  ): KStream<Key<T> | null, Value<T> | null> {
    if (topics instanceof RegExp) throwUnsupported("A pattern of topics", "List the topics.");
    const graph = this.#graph;
    const name = graph.name("KSTREAM-SOURCE", options.name);
    const source = sourceNode(name, [topics].flat() as Topic[], options as SourceOptions);
    const serdes = inheritedSerdes(
      source.topics[0] ??
        throwInvalidTopology("stream got an empty list, expected at least one topic."),
    );

    const node = graph.add({
      name,
      operator: "stream",
      parents: [],
      serdes,
      source,
      write: ({ plan }) => plan.add(source),
    });

    return kstream({ kind: "stream", graph, node, needsRepartition: false }) as KStream<
      Key<T> | null,
      Value<T> | null
    >;
  }

  /**
   * Creates a table from a topic. It is materialized if its store is named or an operator needs it.
   */
  table<T extends Topic>(topic: T, options: TableOptions<T> = {}): KTable<Key<T>, Value<T>> {
    return this.#table("table", topic, options as SourceOptions) as KTable<Key<T>, Value<T>>;
  }

  /** Creates a global table, which every instance loads in full before it processes records. */
  globalTable<T extends Topic>(
    topic: T,
    options: Omit<TableOptions<T>, "autoOffsetReset"> = {},
  ): GlobalKTable<Key<T>, Value<T>> {
    return this.#table("globalTable", topic, options as SourceOptions) as GlobalKTable<
      Key<T>,
      Value<T>
    >;
  }

  /**
   * Registers a store so that processors can refer to it by name. Optional if they pass the store.
   */
  addStateStore({ spec }: StoreBuilder<unknown>): this {
    this.#graph.addedStores.set(spec.name, spec);
    return this;
  }

  /** Builds and optimizes the topology. The builder is unchanged and can be built again. */
  build({ topologyOptimization = "none" }: BuildOptions = {}): Topology {
    return new Topology(this.#graph, topologyOptimization);
  }

  #table(kind: "table" | "globalTable", topic: Topic, options: SourceOptions): object {
    const graph = this.#graph;
    const isGlobal = kind === "globalTable";
    const serdes = serdesOf(options, inheritedSerdes(checkedTopic(topic)));
    const store = storeSpec(graph.storeName(topic.name, storeNameOf(options)), options, serdes);
    const source = {
      ...sourceNode(graph.name("KSTREAM-SOURCE", options.name, "-source"), [topic], options),
      isGlobal,
    };
    const name = graph.name("KTABLE-SOURCE", options.name);

    const state = {
      store: isGlobal || storeNameOf(options) !== undefined ? store : undefined,
      sendsOldValues: false,
    };
    if (isGlobal) graph.globalStores.add(store.name);

    const node = graph.add({
      name,
      operator: kind,
      parents: [],
      serdes,
      write(position) {
        position.plan.add(source);
        writeTableSource({ ...position, parents: [source.name] }, name, state);
        if (state.store && (isGlobal || position.reusesSourceTopics))
          position.plan.restoredFrom.set(store.name, source);
      },
    });
    return ktable({ ...materializedTable(graph, node, state, store), kind });
  }
}

/**
 * Returns the topology, building it if necessary. Throws if a built topology has a different
 * optimization, which Java silently ignores.
 */
export function topologyOf(source: StreamsBuilder | Topology, options: BuildOptions): Topology {
  if ("build" in source) return source.build(options);
  const { topologyOptimization: requested = source.optimization } = options;
  if (requested === source.optimization) return source;
  return throwInvalidTopology(
    `topologyOptimization is '${requested}', but the topology was built with ` +
      `'${source.optimization}'. Pass the builder instead of the built topology.`,
  );
}

function sourceNode(
  name: string,
  topics: readonly Topic[],
  { timestampExtractor, autoOffsetReset }: SourceOptions,
): SourceNode {
  return {
    kind: "source",
    name,
    topics: topics.map(checkedTopic),
    timestampExtractor,
    autoOffsetReset,
  };
}
