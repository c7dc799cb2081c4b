/**
 * Java's `merge.repartition.topics`. The repartitions downstream of a key change become one, placed
 * directly after that change, or after a `merge` that is upstream of all of them.
 *
 * It differs where Java would give wrong results. A repartition is not moved above a processor,
 * which may change keys and values. Nor is it moved above a `merge` with another key change, whose
 * records would bypass the topic.
 */
import { labelOf, type GraphNode } from "./graph.ts";
import { repartitionNode } from "./repartition-node.ts";
import {
  NOTHING_TO_MERGE_REASON,
  mergedWith,
  notMerged,
  type MergeOutcomes,
  type Wiring,
} from "./wiring.ts";

/** Repartitions, grouped by the node that their shared topic will follow. */
type Groups = Map<GraphNode, GraphNode[]>;

export function mergeAsJava(wiring: Wiring): MergeOutcomes {
  const outcomes: MergeOutcomes = new Map();
  const groups: Groups = new Map(wiring.nodes.filter(changesKey).map((node) => [node, []]));
  for (const node of wiring.nodes.filter(({ repartition }) => repartition?.isMergeable)) {
    const change = findUpstream(wiring, node, ({ changes }) => changes !== undefined)!;
    const problem =
      change.changes === "key" ? "does not count as a key change in Java" : "stands between";
    if (changesKey(change)) groups.get(change)!.push(node);
    else outcomes.set(node, notMerged(node, `${labelOf(change)} ${problem}`));
  }

  for (const [ancestor, candidates] of regroupAfterMerges(wiring, groups)) {
    const group = candidates.filter((node) => {
      if (!wiring.nodes.includes(node)) return false;
      const blocker = pathsTo(wiring, ancestor, node)
        .slice(1)
        .find(({ operator }) => !MOVABLE_OPERATORS.has(operator));
      if (blocker !== undefined)
        outcomes.set(node, notMerged(node, `${labelOf(blocker)} stands between`));
      return blocker === undefined;
    });
    if (group.length > 0) mergeBelow(wiring, ancestor, group, outcomes);
  }

  return outcomes;
}

function mergeBelow(
  wiring: Wiring,
  ancestor: GraphNode,
  group: readonly GraphNode[],
  outcomes: MergeOutcomes,
): void {
  const first = group[0]!;
  const { topic } = first.repartition!;
  const moved = group
    .flatMap((node) => pathsTo(wiring, ancestor, node))
    .filter((node) => wiring.parents(node).includes(ancestor));

  for (const node of group) outcomes.set(node, mergedWith(node, group));
  if (group.length === 1) {
    const text = `moved above ${labelOf(moved[0] ?? first)}, so it carries every record of ${labelOf(ancestor)}`;
    outcomes.set(
      first,
      moved[0] === first ? notMerged(first, NOTHING_TO_MERGE_REASON) : { topic, text },
    );
  }

  // Java uses the first repartition's value serde, even if that serde is for the results of a join.
  const equivalent = group.find((node) =>
    pathsTo(wiring, ancestor, node)
      .slice(1)
      .every(({ operator }) => PASS_THROUGH_OPERATORS.has(operator)),
  );
  const { value } = (equivalent ?? ancestor).serdes;
  const serdes = value.async ? first.serdes : { ...first.serdes, value };

  wiring.insert(
    repartitionNode(ancestor, { topic, operator: first.operator, serdes }),
    ancestor,
    moved,
  );
  for (const node of group) wiring.remove(node);
}

function regroupAfterMerges(wiring: Wiring, groups: Groups): Groups {
  const result = new Map(groups);
  const isBelow = (ancestor: GraphNode, node: GraphNode): boolean =>
    wiring.descendants(ancestor).includes(node);
  // With consecutive merges, the topic goes after the last one.
  for (const merge of wiring.nodes.filter(({ operator }) => operator === "merge").reverse()) {
    const absorbedGroups = [...groups].filter(
      ([change, nodes]) => isBelow(change, merge) && nodes.every((node) => isBelow(merge, node)),
    );
    for (const [change] of absorbedGroups) result.delete(change);
    result.set(
      merge,
      absorbedGroups.flatMap(([, nodes]) => nodes),
    );
  }
  return result;
}

/**
 * Returns the nodes below `ancestor` through which records with changed keys reach a repartition.
 */
function pathsTo(wiring: Wiring, ancestor: GraphNode, node: GraphNode): GraphNode[] {
  const found = new Set([node]);
  for (const each of found) {
    if (each !== node && !MOVABLE_OPERATORS.has(each.operator)) continue;
    for (const parent of wiring.parents(each)) {
      if (parent !== ancestor && wiring.keyChangeAt(parent) !== undefined) found.add(parent);
    }
  }
  return [...found];
}

/** The operators that forward records unchanged. */
export const PASS_THROUGH_OPERATORS: ReadonlySet<string> = new Set([
  "filter",
  "filterNot",
  "peek",
  "split",
  "branch",
  "merge",
]);

/**
 * The operators that may move downstream of the topic. A join here is one with a global table.
 * `mapValues` can occur on the second input of a `merge`, where Java does not check for it.
 */
const MOVABLE_OPERATORS = new Set([
  ...PASS_THROUGH_OPERATORS,
  "join",
  "leftJoin",
  "mapValues",
  "mapValuesAsync",
  "flatMapValues",
]);

/** Returns the first matching node, searching depth first from `node` upstream. */
function findUpstream(
  wiring: Wiring,
  node: GraphNode,
  predicate: (node: GraphNode) => boolean,
): GraphNode | undefined {
  const seen = new Set<GraphNode>();
  for (
    let at: GraphNode | undefined = node, stack: GraphNode[] = [];
    at !== undefined;
    at = stack.pop()
  ) {
    if (predicate(at)) return at;
    if (!seen.has(at)) stack.push(...wiring.parents(at).reverse());
    seen.add(at);
  }
  return undefined;
}

function changesKey({ changes, operator }: GraphNode): boolean {
  return changes === "key" && operator !== "process";
}
