import { serdes as builtIn } from "@naru/client";
import { changeSerde } from "../bytes/change-serde.ts";
import { defaultJson, rejectAsyncSerde, type Serdes } from "../bytes/codec.ts";
import { isDeepStrictEqual } from "../node/machine.ts";
import { aggregateTable, type Aggregation } from "../processors/aggregates.ts";
import type { NodeFactory, UserFunction } from "../processors/node-context.ts";
import type { StoreSpec } from "../state/store-spec.ts";
import { deriveRecord, type Change } from "../stream-record.ts";
import type { Graph, GraphNode } from "../topology/graph.ts";
import {
  addProcessor,
  isMaterialized,
  serdesOf,
  storeNameOf,
  storeSpec,
  type AnyStored,
  type StreamFlow,
  type TableFlow,
} from "./flow.ts";
import { NEW_SERDES, newRepartition, type SerdeOptions } from "./stream-operators.ts";
import { materializedTable, tableStore } from "./table-operators.ts";
import { NO_WINDOWS, type Windowing } from "./windowing.ts";

export interface AggregateCall extends Aggregation {
  readonly operator: "count" | "reduce" | "aggregate";
}

/**
 * Adds an aggregation to a grouping. Aggregations of a named grouping share a repartition topic.
 */
export type Grouping = (call: AggregateCall, options: AnyStored, windowing: Windowing) => TableFlow;

export function groupStream(
  from: StreamFlow,
  operator: "groupBy" | "groupByKey",
  grouped: SerdeOptions = {},
): Grouping {
  const { graph } = from;
  const serdes = serdesOf(grouped, from.node.serdes);
  let sharedRepartition: GraphNode | undefined;

  return (call, options, windowing) => {
    const prefix = call.operator === "reduce" ? "KSTREAM-REDUCE" : "KSTREAM-AGGREGATE";
    // Java's `count` advances the name counter twice for an unnamed store.
    if (call.operator === "count" && isMaterialized(options) && !windowing.isSliding)
      graph.storeName(prefix, storeNameOf(options));
    const storeName = graph.storeName(prefix, storeNameOf(options));
    const store = storeSpec(
      storeName,
      options,
      resultSerdes(call, options, serdes),
      windowing.shape,
    );
    const name = graph.name(prefix, options.name);

    let parent = from.node;
    if (from.needsRepartition) {
      const repartition = newRepartition(from, grouped.name ?? storeName, { operator, serdes });
      parent = addOrMoveToEnd(
        graph,
        grouped.name === undefined ? repartition : (sharedRepartition ??= repartition),
      );
    }
    return addAggregation(graph, { name, parent, store }, call, windowing);
  };
}

export function groupTable(
  from: TableFlow,
  selector: UserFunction,
  grouped: SerdeOptions = {},
): Grouping {
  const { graph } = from;
  const operator = "groupBy";
  const serdes = serdesOf(grouped, NEW_SERDES);
  const select = addProcessor(
    graph,
    { name: graph.name("KTABLE-SELECT", grouped.name), operator, parents: [from.node], serdes },
    regroup(selector),
  );
  if (serdes.value.async) rejectAsyncSerde(select.name, "value");
  from.sendOldValues("must");

  let sharedRepartition: GraphNode | undefined;
  return (call, options) => {
    const store = storeSpec(
      graph.storeName("KTABLE-AGGREGATE", storeNameOf(options)),
      options,
      resultSerdes(call, options, serdes),
    );
    const sink = graph.name("KSTREAM-SINK", options.name, "-sink");
    const source = graph.name("KSTREAM-SOURCE", options.name, "-source");
    const name = graph.name(
      call.operator === "reduce" ? "KTABLE-REDUCE" : "KTABLE-AGGREGATE",
      options.name,
    );

    const topic = {
      name: `${grouped.name ?? store.name}-repartition`,
      key: serdes.key,
      value: changeSerde(serdes.value),
    };
    const repartition: GraphNode = {
      name: source,
      operator,
      parents: [select],
      serdes,
      repartition: { topic: topic.name, isMergeable: false },
      write({ plan, parents }) {
        plan.add({ kind: "sink", name: sink, parents, topic, isInternal: true });
        plan.add({ kind: "source", name: source, topics: [topic], isInternal: true });
      },
    };

    const parent = addOrMoveToEnd(
      graph,
      grouped.name === undefined ? repartition : (sharedRepartition ??= repartition),
    );
    return addAggregation(graph, { name, parent, store }, call, {
      ...NO_WINDOWS,
      aggregate: aggregateTable,
    });
  };
}

/** Java places a shared repartition at its last use, which determines sub-topology numbering. */
function addOrMoveToEnd(graph: Graph, node: GraphNode): GraphNode {
  graph.nodes.delete(node);
  return graph.add(node);
}

function addAggregation(
  graph: Graph,
  { name, parent, store }: { name: string; parent: GraphNode; store: StoreSpec },
  call: AggregateCall,
  windowing: Windowing,
): TableFlow {
  const state = { store, sendsOldValues: false };
  const serdes = { key: windowing.keySerde(store.key), value: store.value };
  const node = {
    name,
    operator: call.operator,
    parents: [parent],
    serdes,
    closeAfterMs: windowing.closeAfterMs,
  };
  const create: NodeFactory = (context) =>
    windowing.aggregate(call, tableStore(context, state), context);
  return materializedTable(
    graph,
    addProcessor(graph, node, create, { stores: [store] }),
    state,
    store,
  );
}

function resultSerdes(
  { operator }: AggregateCall,
  options: AnyStored,
  { key, value }: Serdes,
): Serdes {
  return serdesOf(options, {
    key,
    value: { count: builtIn.long, reduce: value, aggregate: defaultJson }[operator],
  });
}

/** Emits one change for a row that stays in its group (KIP-904), and two for a row that moves. */
function regroup(selector: UserFunction): NodeFactory {
  const select = (
    rowKey: unknown,
    rowValue: unknown,
  ): { key: unknown; value: unknown } | undefined => {
    const [key = null, value = null] =
      rowValue === null ? [] : (selector(rowKey, rowValue) as unknown[]);
    return key === null || value === null ? undefined : { key, value };
  };

  return ({ forward }) =>
    (record) => {
      const { newValue, oldValue } = record.value as Change;
      const added = select(record.key, newValue);
      const removed = select(record.key, oldValue);
      if (added && removed && isDeepStrictEqual(added.key, removed.key)) {
        return forward(
          deriveRecord(record, added.key, { newValue: added.value, oldValue: removed.value }),
        );
      }

      if (removed)
        forward(deriveRecord(record, removed.key, { newValue: null, oldValue: removed.value }));
      if (added)
        forward(deriveRecord(record, added.key, { newValue: added.value, oldValue: null }));
    };
}
