/**
 * `merge.repartition.topics`, as Java does it: the repartitions below a key change become one,
 * directly below that change, or below a `merge` that stands above all of them.
 *
 * It does not follow Java into wrong results. A repartition stays where it is below a processor,
 * which may change keys and values; and below a `merge` with another key change, whose records
 * would miss the topic.
 */
import { labelOf, type GraphNode } from "./graph.ts";
import { repartitionNode } from "./repartition-node.ts";
import { ALONE, mergedWith, notMerged, type MergeOutcomes, type Wiring } from "./wiring.ts";

/** Repartitions by the node that their common topic will follow. */
type Groups = Map<GraphNode, GraphNode[]>;

export function mergeAsJava(wiring: Wiring): MergeOutcomes {
  const outcomes: MergeOutcomes = new Map();
  const groups: Groups = new Map(wiring.nodes.filter(changesKey).map((node) => [node, []]));
  for (const node of wiring.nodes.filter(({ repartition }) => repartition?.isMergeable)) {
    const change = findAbove(wiring, node, ({ changes }) => changes !== undefined)!;
    const fault =
      change.changes === "key" ? "does not count as a key change in Java" : "stands between";
    if (changesKey(change)) groups.get(change)!.push(node);
    else outcomes.set(node, notMerged(node, `${labelOf(change)} ${fault}`));
  }
  for (const [top, candidates] of belowMerges(wiring, groups)) {
    const group = candidates.filter((node) => {
      if (!wiring.nodes.includes(node)) return false;
      const obstacle = pathsTo(wiring, top, node)
        .slice(1)
        .find(({ operator }) => !MOVABLE.has(operator));
      if (obstacle !== undefined)
        outcomes.set(node, notMerged(node, `${labelOf(obstacle)} stands between`));
      return obstacle === undefined;
    });
    if (group.length > 0) mergeBelow(wiring, top, group, outcomes);
  }
  return outcomes;
}

function mergeBelow(
  wiring: Wiring,
  top: GraphNode,
  group: readonly GraphNode[],
  outcomes: MergeOutcomes,
): void {
  const first = group[0]!;
  const { topic } = first.repartition!;
  const moved = group
    .flatMap((node) => pathsTo(wiring, top, node))
    .filter((node) => wiring.parents(node).includes(top));
  for (const node of group) outcomes.set(node, mergedWith(node, group));
  if (group.length === 1) {
    const text = `moved above ${labelOf(moved[0] ?? first)}, so it carries every record of ${labelOf(top)}`;
    outcomes.set(first, moved[0] === first ? notMerged(first, ALONE) : { topic, text });
  }
  // Java takes the first one's serde also where it was made for the results of a join.
  const alike = group.find((node) =>
    pathsTo(wiring, top, node)
      .slice(1)
      .every(({ operator }) => KEEPS_RECORDS.has(operator)),
  );
  const { value } = (alike ?? top).serdes;
  const serdes = value.async ? first.serdes : { ...first.serdes, value };
  wiring.insert(repartitionNode(top, { topic, operator: first.operator, serdes }), top, moved);
  for (const node of group) wiring.remove(node);
}

function belowMerges(wiring: Wiring, groups: Groups): Groups {
  const result = new Map(groups);
  const isBelow = (top: GraphNode, node: GraphNode): boolean => wiring.below(top).includes(node);
  // Of several merges in a row the last one takes the topic.
  for (const merge of wiring.nodes.filter(({ operator }) => operator === "merge").reverse()) {
    const taken = [...groups].filter(
      ([change, nodes]) => isBelow(change, merge) && nodes.every((node) => isBelow(merge, node)),
    );
    for (const [change] of taken) result.delete(change);
    result.set(
      merge,
      taken.flatMap(([, nodes]) => nodes),
    );
  }
  return result;
}

/** The nodes up to `top` through which records with changed keys reach a repartition. */
function pathsTo(wiring: Wiring, top: GraphNode, node: GraphNode): GraphNode[] {
  const found = new Set([node]);
  for (const each of found) {
    if (each !== node && !MOVABLE.has(each.operator)) continue;
    for (const parent of wiring.parents(each)) {
      if (parent !== top && wiring.keyChangeAt(parent) !== undefined) found.add(parent);
    }
  }
  return [...found];
}

/** The operators that forward records as they are. */
export const KEEPS_RECORDS: ReadonlySet<string> = new Set([
  "filter",
  "filterNot",
  "peek",
  "split",
  "branch",
  "merge",
]);

/**
 * The operators that may move behind the topic. A join here is one with a global table. `mapValues`
 * gets here on the second side of a `merge`, where Java does not look for it.
 */
const MOVABLE = new Set([...KEEPS_RECORDS, "join", "leftJoin", "mapValues", "flatMapValues"]);

/** The node itself, or the first above it, depth first. */
function findAbove(
  wiring: Wiring,
  node: GraphNode,
  holds: (node: GraphNode) => boolean,
): GraphNode | undefined {
  const seen = new Set<GraphNode>();
  for (
    let at: GraphNode | undefined = node, stack: GraphNode[] = [];
    at !== undefined;
    at = stack.pop()
  ) {
    if (holds(at)) return at;
    if (!seen.has(at)) stack.push(...wiring.parents(at).reverse());
    seen.add(at);
  }
  return undefined;
}

function changesKey({ changes, operator }: GraphNode): boolean {
  return changes === "key" && operator !== "process";
}
