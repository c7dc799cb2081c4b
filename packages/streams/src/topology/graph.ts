import type { Serdes } from "../bytes/codec.ts";
import type { StoreSpec } from "../state/store-spec.ts";
import { throwInvalidTopology } from "../streams-error.ts";
import type { Plan, SourceNode } from "./plan.ts";

/**
 * One operator of the DSL. The optimizer rearranges these, then each adds its nodes to the plan.
 */
export interface GraphNode {
  /** The name of the plan node that produces the operator's output. */
  readonly name: string;
  /** The DSL method that created it, such as "mapValues". */
  readonly operator: string;
  readonly parents: readonly GraphNode[];
  /** The serdes of its output records. */
  readonly serdes: Serdes;
  readonly changes?: "key" | "value" | undefined;
  /** Set for a left or outer join, which emits a result for a record with a null key (KIP-962). */
  readonly takesNullKeys?: boolean;
  /** Set for a repartition. Explicit repartitions and those of tables are never merged. */
  readonly repartition?: { readonly topic: string; readonly isMergeable: boolean };
  /** Set for `builder.stream`. */
  readonly source?: SourceNode;
  /** For a windowed aggregate, how long after its end a window can still be updated. */
  readonly closeAfterMs?: number | undefined;
  write(position: OperatorPosition): void;
}

/** An operator's position in the optimized topology. */
export interface OperatorPosition {
  readonly plan: Plan;
  readonly parents: readonly string[];
  /** Whether a downstream node needs records with null keys. */
  readonly needsNullKeys: boolean;
  readonly reusesSourceTopics: boolean;
  /** Whether a stream-stream join is a self-join that uses a single store. */
  readonly isSelfJoin: (join: GraphNode) => boolean;
}

/** The operators of a builder, and the counter that generates Java-compatible names. */
export class Graph {
  /** In creation order. */
  readonly nodes = new Set<GraphNode>();
  readonly globalStores = new Set<string>();
  /** The stores from `addStateStore`, which processors can refer to by name. */
  readonly addedStores = new Map<string, StoreSpec>();
  #counter = 0;

  add(node: GraphNode): GraphNode {
    for (const parent of node.parents) this.checkOwn(parent);
    this.nodes.add(node);
    return node;
  }

  checkOwn(node: GraphNode): void {
    if (!this.nodes.has(node))
      throwInvalidTopology(
        `${node.name} belongs to another StreamsBuilder. Use a single builder for a topology.`,
      );
  }

  /** Returns the given name with its suffix, or a generated one. Always advances the counter. */
  name(prefix: string, customName?: string, suffix = ""): string {
    const number = String(this.#counter).padStart(10, "0");
    this.#counter += 1;
    return customName === undefined ? `${prefix}-${number}` : checkedName(customName + suffix);
  }

  /** Returns the given name without advancing the counter, or a generated one. */
  storeName(prefix: string, customName?: string): string {
    return customName ?? this.name(`${prefix}-STATE-STORE`);
  }
}

/** Validates a name, which becomes part of topic names and file paths. */
export function checkedName(name: string): string {
  if (isValidName(name)) return name;
  return throwInvalidTopology(
    `The name ${JSON.stringify(name)} is invalid, expected 1 to 249 letters, digits, '.', '_' or '-'.`,
  );
}

export function isValidName(name: string): boolean {
  return /^(?!\.\.?$)[\w.-]{1,249}$/.test(name);
}

/** Returns whether a name contains a generated number. */
export function isGenerated(name: string): boolean {
  return /K(STREAM|TABLE)-[A-Z-]+-\d{10}|STATE-STORE-\d{10}/.test(name);
}

/** Formats an operator for the optimizer's explanations. */
export function labelOf({ operator, name }: GraphNode): string {
  return `${operator} (${name})`;
}
