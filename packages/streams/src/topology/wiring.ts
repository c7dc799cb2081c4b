import type { Graph, GraphNode } from "./graph.ts";

/** A mutable copy of a graph's edges for the optimizer, so that the builder stays unchanged. */
export class Wiring {
  /** The preferred order of the nodes. `topologicalOrder` also puts parents first. */
  readonly nodes: GraphNode[];
  readonly #parents: Map<GraphNode, Set<GraphNode>>;

  constructor(graph: Graph) {
    this.nodes = [...graph.nodes];
    this.#parents = new Map(this.nodes.map((node) => [node, new Set(node.parents)]));
  }

  parents(node: GraphNode): GraphNode[] {
    return [...(this.#parents.get(node) ?? [])];
  }

  children(node: GraphNode): GraphNode[] {
    return this.nodes.filter((each) => this.#parents.get(each)?.has(node));
  }

  /**
   * Returns a node's descendants. Includes nodes that match `isLast`, but does not go past them.
   */
  descendants(node: GraphNode, isLast: (node: GraphNode) => boolean = () => false): GraphNode[] {
    const found = new Set(this.children(node));
    for (const each of found)
      if (!isLast(each)) for (const child of this.children(each)) found.add(child);
    return [...found];
  }

  /** Returns the operator that changed the keys of a node's records since their last topic. */
  keyChangeAt(node: GraphNode): GraphNode | undefined {
    const ancestors = new Set([node]);
    for (const each of ancestors) {
      if (each.changes === "key") return each;
      if (each.repartition === undefined)
        for (const parent of this.parents(each)) ancestors.add(parent);
    }
    return undefined;
  }

  needsNullKeys(node: GraphNode): boolean {
    return this.descendants(node).some(({ takesNullKeys }) => takesNullKeys);
  }

  /** Inserts a node between a parent and some of its children. */
  insert(node: GraphNode, parent: GraphNode, children: Iterable<GraphNode>): void {
    this.nodes.splice(this.nodes.indexOf(parent) + 1, 0, node);
    this.#parents.set(node, new Set([parent]));
    for (const child of children) this.#move(child, parent, [node]);
  }

  /** Removes a node, and connects its children to `newParents`. */
  remove(node: GraphNode, newParents = this.parents(node)): void {
    for (const child of this.children(node)) this.#move(child, node, newParents);
    this.nodes.splice(this.nodes.indexOf(node), 1);
    this.#parents.delete(node);
  }

  /** Returns all nodes in topological order. */
  topologicalOrder(): GraphNode[] {
    const done = new Set<GraphNode>();
    const isNext = (node: GraphNode): boolean =>
      !done.has(node) && this.parents(node).every((parent) => done.has(parent));
    for (let next = this.nodes.find(isNext); next !== undefined; next = this.nodes.find(isNext))
      done.add(next);
    return [...done];
  }

  #move(child: GraphNode, from: GraphNode, to: readonly GraphNode[]): void {
    const parents = this.#parents.get(child)!;
    parents.delete(from);
    for (const parent of to) parents.add(parent);
  }
}

/** What an optimization does with one repartition topic. */
export interface MergeOutcome {
  /** The topic that carries its records afterwards. */
  readonly topic: string;
  /** For example, "merged with latest-repartition". */
  readonly text: string;
}

export type MergeOutcomes = Map<GraphNode, MergeOutcome>;

export function notMerged(node: GraphNode, reason: string): MergeOutcome {
  return { topic: node.repartition!.topic, text: `not merged, because ${reason}` };
}

/** The merged topic takes the name of the group's first topic. */
export function mergedWith(node: GraphNode, group: readonly GraphNode[]): MergeOutcome {
  const others = group.filter((each) => each !== node).map(({ repartition }) => repartition!.topic);
  return { topic: group[0]!.repartition!.topic, text: `merged with ${others.join(", ")}` };
}

export const NOTHING_TO_MERGE_REASON = "no other grouping or join follows the same key change";
