import { defaultJson } from "../bytes/codec.ts";
import { NULL_KEY } from "../processors/aggregates.ts";
import type {
  Lookup,
  NodeContext,
  NodeFactory,
  Process,
  UserFunction,
} from "../processors/node-context.ts";
import { suppressedLookup, suppressUntilClosed } from "../processors/suppress.ts";
import { requireSync } from "../processors/user-processor.ts";
import type { StoreSpec } from "../state/store-spec.ts";
import type { Store } from "../state/store.ts";
import { deriveRecord, type Change } from "../stream-record.ts";
import { throwInvalidTopology, throwUnsupported } from "../streams-error.ts";
import type { Graph, GraphNode, OperatorPosition } from "../topology/graph.ts";
import {
  addProcessor,
  isMaterialized,
  serdesOf,
  storeNameOf,
  storeSpec,
  type AnyStored,
  type StreamFlow,
  type TableFlow,
  type TableState,
} from "./flow.ts";
import type { Named, Suppressed } from "./options.ts";
import { newRepartition } from "./stream-operators.ts";

/** Returns a table that is materialized, or will be once an operator needs rows or old values. */
export function materializedTable(
  graph: Graph,
  node: GraphNode,
  state: TableState,
  store: StoreSpec,
): TableFlow {
  return {
    kind: "table",
    graph,
    node,
    state,
    sendOldValues(need) {
      if (need === "must") state.store = store;
      return (state.sendsOldValues = state.store !== undefined);
    },
    view() {
      state.store = store;
      return { stores: [store], lookup: storeLookup(store) };
    },
  };
}

/** Returns a table's store in one task, and forwards its changes downstream. */
export function tableStore(
  { task, forward, fail }: NodeContext,
  { store: spec, sendsOldValues }: TableState,
): Store {
  const store = task.store(spec!.name);
  store.listener = { sendsOldValues, forward, fail };
  return store;
}

/** Returns a function that forwards a table's changes, through its store if it has one. */
export function tableOutput(context: NodeContext, state: TableState): Process {
  if (state.store === undefined) return context.forward;
  const store = tableStore(context, state);
  return (record) => store.update(record.key, record.value as Change, record);
}

export function storesOf({ store }: TableState): StoreSpec[] {
  return store === undefined ? [] : [store];
}

/** Adds the node that converts records to table changes. */
export function writeTableSource(
  { plan, parents }: OperatorPosition,
  name: string,
  state: TableState,
): void {
  // Operators that are added to the builder later must not change this topology.
  const stateSnapshot = { ...state };
  const create: NodeFactory = (context) => {
    const output = tableOutput(context, stateSnapshot);
    const store = stateSnapshot.store && context.task.store(stateSnapshot.store.name);
    return (record) => {
      const { key, value: newValue } = record;
      if (key === null) return context.drop(record, NULL_KEY);
      output(deriveRecord(record, key, { newValue, oldValue: store?.oldValue(key) ?? null }));
    };
  };
  plan.addProcessor(name, parents, create, storesOf(stateSnapshot));
}

export function toTable(from: StreamFlow, options: AnyStored = {}): TableFlow {
  const { graph } = from;
  const name = graph.name("KSTREAM-TOTABLE", options.name);
  const operator = "toTable";
  const serdes = serdesOf(options, from.node.serdes);
  const store = storeSpec(
    graph.storeName("KSTREAM-TOTABLE", storeNameOf(options)),
    options,
    serdes,
  );
  const state = {
    store: storeNameOf(options) === undefined ? undefined : store,
    sendsOldValues: false,
  };

  const parent = from.needsRepartition
    ? graph.add(newRepartition(from, name, { operator, serdes }))
    : from.node;
  const node = graph.add({
    name,
    operator,
    parents: [parent],
    serdes,
    write: (position) => writeTableSource(position, name, state),
  });
  return materializedTable(graph, node, state, store);
}

/**
 * Implements `filter`, `filterNot` and `mapValues`, which derive each row from one upstream row.
 */
export function derivedTable(
  from: TableFlow,
  operator: "filter" | "filterNot" | "mapValues",
  callback: UserFunction,
  options: AnyStored = {},
): TableFlow {
  const { graph } = from;
  const isFilter = operator !== "mapValues";
  const prefix = isFilter ? "KTABLE-FILTER" : "KTABLE-MAPVALUES";
  const storeName = storeNameOf(options);
  // Java advances the name counter for an unnamed store, although it does not create one.
  if (isMaterialized(options)) graph.storeName(prefix, storeName);
  const serdes = serdesOf(
    options,
    isFilter ? from.node.serdes : { ...from.node.serdes, value: defaultJson },
  );
  const store = storeName === undefined ? undefined : storeSpec(storeName, options, serdes);
  const state = { store, sendsOldValues: isFilter && from.sendOldValues("may") };

  const call = requireSync(callback);
  const compute: UserFunction = (key, value) => {
    if (value === null) return null;
    if (!isFilter) return call(value, key) ?? null;
    return Boolean(call(key, value)) === (operator === "filter") ? value : null;
  };

  const nodeSpec = {
    name: graph.name(prefix, options.name),
    operator,
    parents: [from.node],
    serdes,
  };
  const node = addProcessor(graph, nodeSpec, deriveRows(compute, state, { isFilter }), {
    stores: storesOf(state),
  });
  if (store !== undefined) return materializedTable(graph, node, state, store);

  return {
    ...from,
    node,
    state,
    sendOldValues: (need) => (state.sendsOldValues ||= from.sendOldValues(need)),
    view() {
      const { stores, lookup } = from.view();
      return { stores, lookup: derivedLookup(compute, lookup) };
    },
  };
}

export function toStream({ graph, node: parent }: TableFlow, options: Named = {}): StreamFlow {
  const name = graph.name("KTABLE-TOSTREAM", options.name);
  const create: NodeFactory =
    ({ forward }) =>
    (record) =>
      forward(deriveRecord(record, record.key, (record.value as Change).newValue));
  const node = addProcessor(
    graph,
    { name, operator: "toStream", parents: [parent], serdes: parent.serdes },
    create,
  );
  return { kind: "stream", graph, node, needsRepartition: false };
}

export function suppress(from: TableFlow, options: Suppressed): TableFlow {
  if (options.until !== "windowCloses")
    throwUnsupported("suppress by time", `Use { until: "windowCloses" }, or a punctuator.`);

  const { graph, node: parent } = from;
  const name = options.name ?? graph.name("KTABLE-SUPPRESS");
  const storeName = graph.storeName("KTABLE-SUPPRESS", options.name && `${name}-store`);
  const store = storeSpec(storeName, {}, parent.serdes, { kind: "suppress" });
  const create = suppressUntilClosed(storeName, closeAfterMsAt(parent));

  from.sendOldValues("must");
  return {
    ...from,
    node: addProcessor(
      graph,
      { name, operator: "suppress", parents: [parent], serdes: parent.serdes },
      create,
      { stores: [store] },
    ),
    state: { store: undefined, sendsOldValues: true },
    view() {
      const { stores, lookup } = from.view();
      return { stores: [store, ...stores], lookup: suppressedLookup(storeName, lookup) };
    },
  };
}

function closeAfterMsAt(node: GraphNode): number {
  if (node.closeAfterMs !== undefined) return node.closeAfterMs;
  if (node.parents.length === 0)
    throwInvalidTopology(
      `suppress: the records of ${node.name} are not windowed. Use suppress after windowedBy.`,
    );
  return Math.max(...node.parents.map(closeAfterMsAt));
}

function deriveRows(
  compute: UserFunction,
  state: TableState,
  { isFilter }: { isFilter: boolean },
): NodeFactory {
  return (context) => {
    const output = tableOutput(context, state);
    const store = state.store && context.task.store(state.store.name);

    return (record) => {
      const key = record.key;
      const change = record.value as Change;
      const newValue = compute(key, change.newValue);
      if (!state.sendsOldValues)
        return output(deriveRecord(record, key, { newValue, oldValue: null }));

      const oldValue =
        store === undefined ? compute(key, change.oldValue) : (store.get(key)?.value ?? null);
      if (!isFilter || newValue !== null || oldValue !== null)
        output(deriveRecord(record, key, { newValue, oldValue }));
    };
  };
}

function storeLookup({ name }: StoreSpec): Lookup {
  return ({ task }, version) =>
    (key) =>
      task.store(name).get(key, version);
}

function derivedLookup(compute: UserFunction, parent: Lookup): Lookup {
  return (context, version) => {
    const get = parent(context, version);
    return (key) => {
      const row = get(key);
      const value = compute(key, row?.value ?? null);
      return row === undefined || value === null ? undefined : { value, timestamp: row.timestamp };
    };
  };
}
