// Implements the interfaces of `kstream.ts`. Each method delegates to an operator.
import { printRecord } from "../node/machine.ts";
import type { UserFunction } from "../processors/node-context.ts";
import { requireSync, type AnySupplier } from "../processors/user-processor.ts";
import type { JoinKind } from "../processors/window-join.ts";
import { throwInvalidTopology, throwUnsupported } from "../streams-error.ts";
import { isGenerated } from "../topology/graph.ts";
import { FLOW, flowOf, type AnyStored, type StreamFlow, type TableFlow } from "./flow.ts";
import { joinOnForeignKey, type ForeignKeyOptions } from "./foreign-key-operator.ts";
import { groupStream, groupTable, type AggregateCall, type Grouping } from "./groupings.ts";
import {
  joinGlobalTable,
  joinStreams,
  joinTable,
  joinTables,
  type JoinOptions,
} from "./join-operators.ts";
import type { KStream, KTable } from "./kstream.ts";
import type { Named, Suppressed, Windows } from "./options.ts";
import {
  mapValuesAsync,
  merge,
  processWith,
  repartition,
  split,
  addStateless,
  to,
  type SerdeOptions,
  type StatelessOperator,
} from "./stream-operators.ts";
import { derivedTable, suppress, toStream, toTable } from "./table-operators.ts";
import { NO_WINDOWS, windowingOf } from "./windowing.ts";

type Methods<Interface> = Record<
  keyof Interface | "transformValues",
  (...args: never[]) => unknown
>;

const transformValues = (): never =>
  throwUnsupported("transformValues", "Use processValues of a stream.");

export function kstream(flow: StreamFlow): object {
  const statelessMethod =
    (operator: StatelessOperator) => (callback: UserFunction, options?: SerdeOptions) =>
      kstream(addStateless(flow, operator, callback, options));
  const join =
    (kind: JoinKind) =>
    (other: unknown, ...rest: unknown[]) =>
      kstream(joinAny(flow, kind, flowOf(other), rest));

  const methods: Methods<KStream<unknown, unknown>> = {
    filter: statelessMethod("filter"),
    filterNot: statelessMethod("filterNot"),
    selectKey: statelessMethod("selectKey"),
    map: statelessMethod("map"),
    flatMap: statelessMethod("flatMap"),
    mapValues: statelessMethod("mapValues"),
    mapValuesAsync: (mapper: UserFunction, options?: SerdeOptions) =>
      kstream(mapValuesAsync(flow, mapper, options)),
    flatMapValues: statelessMethod("flatMapValues"),
    peek: statelessMethod("peek"),
    foreach: (action: UserFunction, options?: Named) =>
      void addStateless(flow, "foreach", action, options),
    print({ label = flow.node.name, ...options }: Named & { label?: string } = {}) {
      addStateless(flow, "print", (key, value) => printRecord(label, key, value), options);
    },
    split: (branches: Record<string, UserFunction>, options?: Named) =>
      Object.fromEntries(
        split(flow, branches, options).map(([name, branch]) => [name, kstream(branch)]),
      ),
    merge: (other: unknown, options?: SerdeOptions) =>
      kstream(merge(flow, requireFlowKind("stream", other) as StreamFlow, options)),
    repartition: (options?: SerdeOptions) => kstream(repartition(flow, options)),
    to: to.bind(undefined, flow),
    toTable: (options?: AnyStored) => ktable(toTable(flow, options)),
    groupBy: (selector: UserFunction, options?: SerdeOptions) =>
      groupedStream(
        groupStream(addStateless(flow, "groupBy", selector, options), "groupBy", options),
      ),
    groupByKey: (options?: SerdeOptions) => groupedStream(groupStream(flow, "groupByKey", options)),
    join: join("join"),
    leftJoin: join("leftJoin"),
    outerJoin: join("outerJoin"),
    process: (supplier: AnySupplier, options?: SerdeOptions) =>
      kstream(processWith(flow, "process", supplier, options)),
    processValues: (supplier: AnySupplier, options?: SerdeOptions) =>
      kstream(processWith(flow, "processValues", supplier, options)),
    transformValues,
  };
  return { ...methods, [FLOW]: flow };
}

export function ktable(flow: TableFlow): object {
  const queryableStoreName = (): string | null => {
    const { store } = flow.state;
    return store === undefined || isGenerated(store.name) ? null : store.name;
  };
  if (flow.kind === "globalTable") return { isGlobal: true, queryableStoreName, [FLOW]: flow };

  const derivedTableMethod =
    (operator: "filter" | "filterNot" | "mapValues") =>
    (callback: UserFunction, options?: AnyStored) =>
      ktable(derivedTable(flow, operator, callback, options));
  const join =
    (kind: JoinKind) =>
    (other: unknown, ...rest: unknown[]) =>
      ktable(joinAnyTable(flow, kind, requireFlowKind("table", other) as TableFlow, rest));

  const methods: Methods<KTable<unknown, unknown>> = {
    filter: derivedTableMethod("filter"),
    filterNot: derivedTableMethod("filterNot"),
    mapValues: derivedTableMethod("mapValues"),
    toStream(first?: Named | UserFunction, options: SerdeOptions = {}) {
      if (typeof first !== "function") return kstream(toStream(flow, first));
      const { name: _, ...serdes } = options;
      return kstream(
        addStateless(toStream(flow, options), "selectKey", first as UserFunction, serdes),
      );
    },
    groupBy: (selector: UserFunction, options?: SerdeOptions) =>
      groupedTable(groupTable(flow, requireSync(selector), options)),
    join: join("join"),
    leftJoin: join("leftJoin"),
    outerJoin: join("outerJoin"),
    suppress: (options: Suppressed) => ktable(suppress(flow, options)),
    queryableStoreName,
    transformValues,
  };
  return { ...methods, [FLOW]: flow };
}

function groupedStream(grouping: Grouping, windowing = NO_WINDOWS): object {
  const table = (call: AggregateCall, options: AnyStored = {}): object =>
    ktable(grouping(call, options, windowing));

  return {
    count: (options?: AnyStored) => table(COUNT_CALL, options),
    reduce: (reducer: UserFunction, options?: AnyStored) => table(reduceCall(reducer), options),
    aggregate:
      windowing.shape.kind === "session"
        ? (
            initializer: UserFunction,
            adder: UserFunction,
            merger: UserFunction,
            options?: AnyStored,
          ) => table({ ...aggregateCall(initializer, adder), merge: requireSync(merger) }, options)
        : (initializer: UserFunction, adder: UserFunction, options?: AnyStored) =>
            table(aggregateCall(initializer, adder), options),
    windowedBy: (windows: Windows) => groupedStream(grouping, windowingOf(windows)),
    cogroup: () => throwUnsupported("cogroup", "Merge the streams, then aggregate."),
    emitStrategy: () =>
      throwUnsupported("emitStrategy", `Use suppress({ until: "windowCloses" }).`),
  };
}

function groupedTable(grouping: Grouping): object {
  const table = (call: AggregateCall, options: AnyStored = {}): object =>
    ktable(grouping(call, options, NO_WINDOWS));
  return {
    count: (options?: AnyStored) => table(COUNT_CALL, options),
    reduce: (adder: UserFunction, subtractor: UserFunction, options?: AnyStored) =>
      table({ ...reduceCall(adder), subtract: reduceCall(subtractor).add }, options),
    aggregate: (
      initializer: UserFunction,
      adder: UserFunction,
      subtractor: UserFunction,
      options?: AnyStored,
    ) =>
      table({ ...aggregateCall(initializer, adder), subtract: requireSync(subtractor) }, options),
  };
}

const COUNT_CALL: AggregateCall = {
  operator: "count",
  initialize: () => 0,
  add: (_key, _value, count) => Number(count) + 1,
  subtract: (_key, _value, count) => Number(count) - 1,
  merge: (_key, sum, other) => Number(sum) + Number(other),
};

function reduceCall(callback: UserFunction): AggregateCall {
  const reducer = requireSync(callback);
  const add: UserFunction = (_key, value, sum) =>
    sum === null ? value : (reducer(sum, value) ?? null);
  return {
    operator: "reduce",
    initialize: () => null,
    add,
    merge: (key, sum, other) => add(key, other, sum),
  };
}

function aggregateCall(initializer: UserFunction, adder: UserFunction): AggregateCall {
  return { operator: "aggregate", initialize: requireSync(initializer), add: requireSync(adder) };
}

function joinAny(
  from: StreamFlow,
  kind: JoinKind,
  other: StreamFlow | TableFlow,
  rest: unknown[],
): StreamFlow {
  from.graph.checkOwn(other.node);
  const [joiner, options] = rest.slice(other.kind === "globalTable" ? 1 : 0) as [
    UserFunction,
    JoinOptions?,
  ];
  const join = { kind, joiner: requireSync(joiner) };

  if (other.kind === "stream") return joinStreams(from, other, join, options);
  if (kind === "outerJoin")
    throwInvalidTopology("outerJoin of a stream got a table, expected a stream. Use leftJoin.");
  if (other.kind === "table") return joinTable(from, other, join, options);
  return joinGlobalTable(
    from,
    other,
    { ...join, keySelector: requireSync(rest[0] as UserFunction) },
    options,
  );
}

function joinAnyTable(
  left: TableFlow,
  kind: JoinKind,
  right: TableFlow,
  rest: unknown[],
): TableFlow {
  const hasForeignKey = typeof rest[1] === "function";
  const [joiner, options] = rest.slice(hasForeignKey ? 1 : 0) as [UserFunction, ForeignKeyOptions?];
  const join = { kind, joiner: requireSync(joiner) };
  if (!hasForeignKey) return joinTables(left, right, join, options);
  const extractor = requireSync(rest[0] as UserFunction);
  return joinOnForeignKey(left, right, { ...join, extractor }, options);
}

function requireFlowKind(kind: "stream" | "table", streamOrTable: unknown): StreamFlow | TableFlow {
  const flow = flowOf(streamOrTable);
  return flow.kind === kind
    ? flow
    : throwInvalidTopology(`${flow.node.name} is a ${flow.kind}, expected a ${kind}.`);
}
