import { defaultJson, type AnySerde, type Serdes } from "../bytes/codec.ts";
import type { UserFunction } from "../processors/node-context.ts";
import {
  joinedLookup,
  joinStreamWithTable,
  joinTableWithTable,
  type Join,
} from "../processors/table-joins.ts";
import type { Side } from "../processors/unmatched-records.ts";
import { WindowJoin, type JoinKind } from "../processors/window-join.ts";
import type { StoreShape, StoreSpec } from "../state/store-spec.ts";
import { throwUnsupported } from "../streams-error.ts";
import type { Graph, GraphNode } from "../topology/graph.ts";
import { passThrough } from "../topology/repartition-node.ts";
import {
  addProcessor,
  isMaterialized,
  serdesOf,
  storeNameOf,
  storeSpec,
  checkedInteger,
  type AnyStored,
  type StreamFlow,
  type TableFlow,
} from "./flow.ts";
import { newRepartition, streamAt } from "./stream-operators.ts";
import { materializedTable, storesOf, tableOutput } from "./table-operators.ts";

export type JoinOptions = AnyStored &
  Partial<Record<"leftValue" | "rightValue", AnySerde>> &
  Partial<Record<"withinMs" | "beforeMs" | "afterMs" | "graceMs", number>>;

export function joinStreams(
  from: StreamFlow,
  other: StreamFlow,
  join: Join,
  options: JoinOptions = {},
): StreamFlow {
  const { graph } = from;
  const { kind } = join;
  const { reachMs, graceMs, shape } = joinWindowsOf(options);
  // Both sides use one key serde, so that equal keys are sent to the same partition.
  const key = options.key ?? from.node.serdes.key;
  const flows = { left: from, right: other };
  const serdes = bothSides((side) =>
    serdesOf({ key, value: options[`${side}Value`] }, flows[side].node.serdes),
  );
  const inputs = bothSides((side) =>
    partitionedByKey(flows[side], kind, options.name && `${options.name}-${side}`, serdes[side]),
  );

  const names = windowJoinNames(graph, kind, options);
  const stores = bothSides((side): StoreSpec => ({
    ...storeSpec(names.stores[side], options, serdes[side], shape),
    caching: false,
    logsHeaders: true,
  }));
  const unmatched: StoreSpec = {
    ...storeSpec(names.stores.unmatched, options, serdes.left, shape),
    caching: false,
    shape: { kind: "keyValue" },
  };
  const nodes = new WindowJoin({ ...join, reachMs, graceMs, storeNames: names.stores });

  const joinNode: GraphNode = {
    ...resultNode(names.merge, kind, [inputs.left.node, inputs.right.node], options),
    write({ plan, isSelfJoin }) {
      plan.joined.push([names.merge]);
      if (isSelfJoin(joinNode)) {
        plan.addProcessor(names.merge, [names.windowed.left], nodes.joinWithItself(), [
          stores.left,
        ]);
        return;
      }
      bothSides((side, otherSide) => {
        const readStores = kind === "join" ? [stores[otherSide]] : [stores[otherSide], unmatched];
        plan.addProcessor(names.join[side], [names.windowed[side]], nodes.join(side), readStores);
      });
      plan.addProcessor(names.merge, [names.join.left, names.join.right], passThrough);
    },
  };

  bothSides((side) =>
    graph.add({
      name: names.windowed[side],
      operator: kind,
      parents: [inputs[side].node],
      serdes: serdes[side],
      write({ plan, parents, isSelfJoin }) {
        if (side === "right" && isSelfJoin(joinNode)) return;
        plan.addProcessor(names.windowed[side], parents, nodes.storeRecords(side), [stores[side]]);
      },
    }),
  );
  return streamAt(inputs.left, graph.add(joinNode));
}

export function joinTable(
  from: StreamFlow,
  table: TableFlow,
  join: Join,
  options: JoinOptions = {},
): StreamFlow {
  if (options.graceMs !== undefined)
    throwUnsupported(
      "graceMs in a join with a table",
      "It requires versioned stores. Remove the option.",
    );

  const { graph } = from;
  const serdes = serdesOf({ key: options.key, value: options.leftValue }, from.node.serdes);
  const stream = partitionedByKey(from, join.kind, options.name, serdes);
  const name = graph.name(join.kind === "join" ? "KSTREAM-JOIN" : "KSTREAM-LEFTJOIN", options.name);

  const { stores, lookup } = table.view();
  const node = graph.add({
    ...resultNode(name, join.kind, [stream.node], options),
    write({ plan, parents }) {
      plan.joined.push([name, table.node.name]);
      plan.tableJoins.push({ join: name, table: table.node.name });
      plan.addProcessor(
        name,
        parents,
        joinStreamWithTable(join, lookup, (key) => key),
        stores,
      );
    },
  });
  return streamAt(stream, node);
}

export function joinGlobalTable(
  from: StreamFlow,
  table: TableFlow,
  join: Join & { readonly keySelector: UserFunction },
  options: JoinOptions = {},
): StreamFlow {
  // Java uses this name for inner joins too.
  const node = resultNode(
    from.graph.name("KSTREAM-LEFTJOIN", options.name),
    join.kind,
    [from.node],
    options,
  );

  return streamAt(
    from,
    addProcessor(
      from.graph,
      node,
      joinStreamWithTable(join, table.view().lookup, join.keySelector),
    ),
  );
}

export function joinTables(
  left: TableFlow,
  right: TableFlow,
  join: Join,
  options: AnyStored = {},
): TableFlow {
  const { graph } = left;
  const storeName = isMaterialized(options)
    ? graph.storeName("KTABLE-MERGE", storeNameOf(options))
    : undefined;
  const result = resultNode(
    graph.name("KTABLE-MERGE", options.name),
    join.kind,
    [left.node, right.node],
    options,
  );
  const leftName = graph.name("KTABLE-JOINTHIS", options.name, "-join-this");
  const rightName = graph.name("KTABLE-JOINOTHER", options.name, "-join-other");

  if (join.kind !== "join") left.sendOldValues("must");
  if (join.kind === "outerJoin") right.sendOldValues("must");
  const leftView = left.view();
  const rightView = right.view();
  const store = storeName === undefined ? undefined : storeSpec(storeName, options, result.serdes);
  const state = { store, sendsOldValues: false };

  const node = graph.add({
    ...result,
    takesNullKeys: false,
    write({ plan }) {
      plan.joined.push([result.name]);
      plan.addProcessor(
        leftName,
        [left.node.name],
        joinTableWithTable(join, "left", rightView.lookup, state),
        rightView.stores,
      );
      plan.addProcessor(
        rightName,
        [right.node.name],
        joinTableWithTable(join, "right", leftView.lookup, state),
        leftView.stores,
      );
      plan.addProcessor(
        result.name,
        [leftName, rightName],
        (context) => tableOutput(context, state),
        storesOf(state),
      );
    },
  });

  const view = {
    stores: [...new Set([...leftView.stores, ...rightView.stores])],
    lookup: joinedLookup(join, leftView.lookup, rightView.lookup),
  };
  return {
    ...(store === undefined
      ? { ...left, node, state, view: () => view }
      : materializedTable(graph, node, state, store)),
    sendOldValues: () =>
      (state.sendsOldValues = left.sendOldValues("must") && right.sendOldValues("must")),
  };
}

function resultNode(
  name: string,
  kind: JoinKind,
  parents: readonly GraphNode[],
  options: JoinOptions,
): Omit<GraphNode, "write"> {
  const serdes = serdesOf(options, { key: parents[0]!.serdes.key, value: defaultJson });
  return { name, operator: kind, parents, serdes, takesNullKeys: kind !== "join" };
}

function partitionedByKey(
  from: StreamFlow,
  operator: JoinKind,
  name: string | undefined,
  serdes: Serdes,
): StreamFlow {
  if (!from.needsRepartition) return from;
  const repartition = newRepartition(from, name ?? from.node.name, { operator, serdes });
  if (from.joinRepartition === undefined || name !== undefined)
    from.joinRepartition = from.graph.add(repartition);
  return streamAt(from, from.joinRepartition);
}

function joinWindowsOf({ withinMs, beforeMs, afterMs, graceMs: grace }: JoinOptions): {
  reachMs: Record<Side, number>;
  graceMs: number;
  shape: StoreShape;
} {
  const graceMs = checkedInteger("graceMs", grace, 0);
  // One bound may be negative, for a window entirely before or after the record.
  const right = checkedInteger(
    "beforeMs",
    beforeMs ?? checkedInteger("withinMs", withinMs, 0),
    Number.MIN_SAFE_INTEGER,
  );
  const left = checkedInteger("afterMs", afterMs ?? withinMs, -right);

  const sizeMs = left + right;
  return {
    reachMs: { left, right },
    graceMs,
    shape: { kind: "window", sizeMs, retentionMs: sizeMs + graceMs, retainDuplicates: true },
  };
}

function windowJoinNames(graph: Graph, kind: JoinKind, options: JoinOptions) {
  const name = options.name;
  const store = storeNameOf(options);
  const windowed = {
    left: graph.name("KSTREAM-WINDOWED", name, "-this-windowed"),
    right: graph.name("KSTREAM-WINDOWED", name, "-other-windowed"),
  };

  const nameWithDefault = (generated: string, suffix: string) => (customName: string | undefined) =>
    customName === undefined ? generated : customName + suffix;
  const left =
    kind === "outerJoin"
      ? nameWithDefault(graph.name("KSTREAM-OUTERTHIS"), "-outer-this-join")
      : nameWithDefault(graph.name("KSTREAM-JOINTHIS"), "-this-join");
  const right =
    kind === "join"
      ? nameWithDefault(graph.name("KSTREAM-JOINOTHER"), "-other-join")
      : nameWithDefault(graph.name("KSTREAM-OUTEROTHER"), "-outer-other-join");
  const shared = nameWithDefault(
    `KSTREAM-OUTERSHARED-${left(undefined).slice(-10)}`,
    kind === "outerJoin" ? "-outer-shared-join" : "-left-shared-join",
  );

  return {
    windowed,
    join: { left: left(name), right: right(name) },
    merge: graph.name("KSTREAM-MERGE", name, "-merge"),
    stores: {
      left: `${left(store)}-store`,
      right: `${right(store)}-store`,
      unmatched: `${shared(store)}-store`,
    },
  };
}

function bothSides<Part>(make: (side: Side, otherSide: Side) => Part): Record<Side, Part> {
  return { left: make("left", "right"), right: make("right", "left") };
}
