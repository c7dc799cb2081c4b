import type { Serdes } from "../bytes/codec.ts";
import { adaptExplicitSerde } from "../bytes/internal-serdes.ts";
import type { Lookup, NodeFactory } from "../processors/node-context.ts";
import type { StoreShape, StoreSpec } from "../state/store-spec.ts";
import { throwInvalidTopology, throwUnsupported } from "../streams-error.ts";
import { checkedName, type Graph, type GraphNode } from "../topology/graph.ts";
import type { ProcessorNode } from "../topology/plan.ts";
import type { Stored } from "./options.ts";

/** The untyped internal representation of a `KStream`. */
export interface StreamFlow {
  readonly kind: "stream";
  readonly graph: Graph;
  readonly node: GraphNode;
  /** Whether a key may have changed since the last topic. */
  readonly needsRepartition: boolean;
  /** The repartition node shared by the stream's unnamed joins. */
  joinRepartition?: GraphNode;
}

/** The untyped form of a `KTable` or `GlobalKTable`. Later operators can still materialize it. */
export interface TableFlow {
  readonly kind: "table" | "globalTable";
  readonly graph: Graph;
  readonly node: GraphNode;
  readonly state: TableState;
  /** Enables old values in the table's changes. Only "must" adds a store for that purpose. */
  sendOldValues(need: "must" | "may"): boolean;
  /** Returns a lookup of the table's rows. Materializes a source table. */
  view(): { readonly stores: readonly StoreSpec[]; readonly lookup: Lookup };
}

export interface TableState {
  store: StoreSpec | undefined;
  sendsOldValues: boolean;
}

export type AnyStored = Partial<Serdes> & Pick<Stored<unknown, unknown>, "name" | "store">;

/** The property that holds the flow of a stream or table. Shared by all copies of the package. */
export const FLOW = Symbol.for("naru.streams.flow");

export function flowOf(streamOrTable: unknown): StreamFlow | TableFlow {
  const flow = (streamOrTable as { [FLOW]?: StreamFlow | TableFlow } | undefined)?.[FLOW];
  return (
    flow ??
    throwInvalidTopology(
      "An operator expected a stream or table. Create one with builder.stream or builder.table.",
    )
  );
}

/** Adds an operator that consists of one processor node. */
export function addProcessor(
  graph: Graph,
  node: Omit<GraphNode, "write">,
  create: NodeFactory,
  extras: Partial<
    Pick<ProcessorNode, "stores" | "mapping" | "mayPunctuate" | "withoutEffects">
  > = {},
): GraphNode {
  const { name } = node;
  return graph.add({
    ...node,
    write: ({ plan, parents }) =>
      plan.add({ kind: "processor", name, parents, stores: [], create, ...extras }),
  });
}

/** Returns the serdes from the options, falling back to the inherited ones. */
export function serdesOf(
  overrides: { [Part in keyof Serdes]?: Serdes[Part] | undefined },
  inherited: Serdes,
): Serdes {
  return {
    key: overrides.key ? adaptExplicitSerde(overrides.key) : inherited.key,
    value: overrides.value ? adaptExplicitSerde(overrides.value) : inherited.value,
  };
}

export function storeNameOf({ store }: AnyStored): string | undefined {
  return typeof store === "string" ? store : store?.name;
}

/** Whether Java would need a `Materialized` for these options, which advances its name counter. */
export function isMaterialized({ store, key, value }: AnyStored): boolean {
  return (store ?? key ?? value) !== undefined;
}

export function storeSpec(
  name: string,
  { store }: AnyStored,
  { key, value }: Serdes,
  shape: StoreShape = { kind: "keyValue" },
): StoreSpec {
  const {
    type,
    caching = true,
    logging = {},
    retentionMs,
  } = typeof store === "object" ? store : {};
  if (String(type) === "versioned")
    throwUnsupported("A versioned store", "A join uses the latest row of a table.");
  if (![undefined, "disk", "memory"].includes(type))
    throwInvalidTopology(`store ${name}: its type is ${type}, expected disk or memory.`);

  const spec = { name: checkedName(name), key, value, shape, type, caching, logging };
  if (retentionMs === undefined) return spec;

  if (!("retentionMs" in shape))
    throwInvalidTopology(`store ${name}: retentionMs applies only to windowed stores. Remove it.`);
  return {
    ...spec,
    shape: { ...shape, retentionMs: checkedInteger("retentionMs", retentionMs, shape.retentionMs) },
  };
}

export function checkedInteger(name: string, value: number | undefined, min: number): number {
  if (value !== undefined && Number.isSafeInteger(value) && value >= min) return value;
  return throwInvalidTopology(`${name} is ${value}, expected an integer of at least ${min}.`);
}
