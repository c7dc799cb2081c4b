import type { Topic } from "@naru/client";
import type { StoreBuilder } from "../processors/user-processor.ts";
import { invalid, notYet } from "../streams-error.ts";
import { Graph } from "../topology/graph.ts";
import type { SourceNode } from "../topology/plan.ts";
import { Topology } from "../topology/topology.ts";
import { serdesOf, storeNameOf, storeSpec, type AnyStored } from "./flow.ts";
import { kstream, ktable } from "./fluent.ts";
import type { GlobalKTable, KStream, KTable } from "./kstream.ts";
import type { Consumed, Read, Stored } from "./options.ts";
import { checkedTopic } from "./stream-operators.ts";
import { storedTable, writeTableSource } from "./table-operators.ts";

type Key<T extends Topic> = Read<T["key"]>;
type Value<T extends Topic> = Read<T["value"]>;
type TableOptions<T extends Topic> = Consumed<Key<T>, Value<T>> & Stored<Key<T>, Value<T>>;
type SourceOptions = AnyStored & Pick<SourceNode, "timestampExtractor" | "autoOffsetReset">;

export interface BuildOptions {
  /** "none" (default), "all", "naru", or a comma list of Java's three parts. */
  readonly topologyOptimization?: string | undefined;
}

/**
 * Describes an application, starting from the topics that it reads. Its methods, and those of its
 * streams and tables, throw a StreamsError with code INVALID_TOPOLOGY or NOT_YET.
 */
export class StreamsBuilder {
  readonly #graph = new Graph();

  /** The records of one topic or of several. The first topic's serdes flow down. */
  stream<T extends Topic>(
    topics: T | readonly T[],
    options: Consumed<Key<T>, Value<T>> = {},
  ): KStream<Key<T> | null, Value<T> | null> {
    if (topics instanceof RegExp) notYet("A pattern of topics", "List the topics.");
    const graph = this.#graph;
    const name = graph.name("KSTREAM-SOURCE", options.name);
    const source = sourceNode(name, [topics].flat() as Topic[], options as SourceOptions);
    const serdes = serdesOf(
      {},
      source.topics[0] ?? invalid("stream got an empty list, expected at least one topic."),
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

  /** The newest value of each key. It has a store if that is named, or if an operator needs it. */
  table<T extends Topic>(topic: T, options: TableOptions<T> = {}): KTable<Key<T>, Value<T>> {
    return this.#table("table", topic, options as SourceOptions) as KTable<Key<T>, Value<T>>;
  }

  /** A table that every instance reads whole, before it processes anything else. */
  globalTable<T extends Topic>(
    topic: T,
    options: Omit<TableOptions<T>, "autoOffsetReset"> = {},
  ): GlobalKTable<Key<T>, Value<T>> {
    return this.#table("globalTable", topic, options as SourceOptions) as GlobalKTable<
      Key<T>,
      Value<T>
    >;
  }

  /** Lets processors give this store by its name. One that they give itself need not be added. */
  addStateStore({ spec }: StoreBuilder<unknown>): this {
    this.#graph.addedStores.set(spec.name, spec);
    return this;
  }

  /** Optimizes, and leaves the builder as it is: it can be built again in another way. */
  build({ topologyOptimization = "none" }: BuildOptions = {}): Topology {
    return new Topology(this.#graph, topologyOptimization);
  }

  #table(kind: "table" | "globalTable", topic: Topic, options: SourceOptions): object {
    const graph = this.#graph;
    const isGlobal = kind === "globalTable";
    const serdes = serdesOf(options, checkedTopic(topic));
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
      write(place) {
        place.plan.add(source);
        writeTableSource({ ...place, parents: [source.name] }, name, state);
        if (state.store && (isGlobal || place.reusesSourceTopics))
          place.plan.restoredFrom.set(store.name, source);
      },
    });
    return ktable({ ...storedTable(graph, node, state, store), kind });
  }
}

/**
 * Builds a builder. Java ignores an optimization that `build` did not get; here that is refused.
 */
export function topologyOf(given: StreamsBuilder | Topology, options: BuildOptions): Topology {
  if ("build" in given) return given.build(options);
  const { topologyOptimization: asked = given.optimization } = options;
  if (asked === given.optimization) return given;
  return invalid(
    `topologyOptimization is '${asked}', but the topology was built with ` +
      `'${given.optimization}'. Hand over the builder itself.`,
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
