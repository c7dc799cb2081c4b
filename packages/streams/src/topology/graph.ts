import type { Serdes } from "../bytes/codec.ts";
import type { StoreSpec } from "../state/store-spec.ts";
import { invalid } from "../streams-error.ts";
import type { Plan, SourceNode } from "./plan.ts";

/** One operator as it was written. The optimizer moves these; then each writes its nodes. */
export interface GraphNode {
  /** The name of the node whose records the operator's children get. */
  readonly name: string;
  /** The method that made it, such as "mapValues". */
  readonly operator: string;
  readonly parents: readonly GraphNode[];
  /** Those of its records. */
  readonly serdes: Serdes;
  readonly changes?: "key" | "value" | undefined;
  /** Of a left or outer join, which has a result for a record without a key (KIP-962). */
  readonly takesNullKeys?: boolean;
  /** Of a repartition. Those that the user asked for, and those of tables, are never merged. */
  readonly repartition?: { readonly topic: string; readonly isMergeable: boolean };
  /** Of `builder.stream`. */
  readonly source?: SourceNode;
  /** Of a windowed aggregate: how long behind its end a window still changes. */
  readonly closeAfterMs?: number | undefined;
  write(place: Place): void;
}

/** An operator's place after optimization. */
export interface Place {
  readonly plan: Plan;
  readonly parents: readonly string[];
  /** Whether a record without a key matters to a node below. */
  readonly needsNullKeys: boolean;
  readonly reusesSourceTopics: boolean;
  /** Whether this join of two streams runs on a single store. */
  readonly isSelfJoin: (join: GraphNode) => boolean;
}

/** The operators of a builder, and Java's counter behind their names. */
export class Graph {
  /** In the order of their making. */
  readonly nodes = new Set<GraphNode>();
  readonly globalStores = new Set<string>();
  /** Those of `addStateStore`, which processors may name. */
  readonly addedStores = new Map<string, StoreSpec>();
  #counter = 0;

  add(node: GraphNode): GraphNode {
    for (const parent of node.parents) this.checkOwn(parent);
    this.nodes.add(node);
    return node;
  }

  checkOwn(node: GraphNode): void {
    if (!this.nodes.has(node))
      invalid(
        `${node.name} belongs to another StreamsBuilder. Use a single builder for a topology.`,
      );
  }

  /** The given name with its suffix, or a generated one. Either takes a number. */
  name(prefix: string, given?: string, suffix = ""): string {
    const number = String(this.#counter).padStart(10, "0");
    this.#counter += 1;
    return given === undefined ? `${prefix}-${number}` : checkedName(given + suffix);
  }

  /** The given name, which takes no number, or a generated one. */
  storeName(prefix: string, given?: string): string {
    return given ?? this.name(`${prefix}-STATE-STORE`);
  }
}

/** Names become parts of topic names and of paths. */
export function checkedName(name: string): string {
  if (isValidName(name)) return name;
  return invalid(
    `The name ${JSON.stringify(name)} is invalid, expected 1 to 249 letters, digits, '.', '_' or '-'.`,
  );
}

export function isValidName(name: string): boolean {
  return /^(?!\.\.?$)[\w.-]{1,249}$/.test(name);
}

/** Whether a name has a number of the counter in it. */
export function isGenerated(name: string): boolean {
  return /K(STREAM|TABLE)-[A-Z-]+-\d{10}|STATE-STORE-\d{10}/.test(name);
}

/** An operator as the optimizer's reasons name it. */
export function labelOf({ operator, name }: GraphNode): string {
  return `${operator} (${name})`;
}
