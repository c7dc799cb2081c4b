import { throwInvalidTopology } from "../streams-error.ts";
import { parentsOf, storesOf, type Plan, type PlanNode } from "./plan.ts";

/**
 * Returns the stage in which each node receives its records: the number of `mapValuesAsync` calls
 * that it runs ahead of. Nodes run as late as possible, and those that share a store run together.
 * Throws INVALID_TOPOLOGY if a store would have to run ahead of itself.
 */
export function stageNumbers(
  { sharedStages }: Plan,
  nodes: readonly PlanNode[],
): Map<PlanNode, number> {
  const numbers = new Map(nodes.map((node) => [node, 0]));
  const asyncCount = nodes.filter(isAsync).length;
  const maxStageWhere = (predicate: (node: PlanNode) => boolean): number =>
    Math.max(0, ...nodes.filter(predicate).map((node) => numbers.get(node)!));

  for (let hasChanged = asyncCount > 0; hasChanged;) {
    hasChanged = false;
    for (const node of nodes.toReversed()) {
      const before = numbers.get(node)!;
      const childStage = maxStageWhere((other) => parentsOf(other).includes(node.name));
      const sameStageNames = sharedStages.filter((names) => names.includes(node.name)).flat();
      const sharedStage = maxStageWhere(({ name }) => sameStageNames.includes(name));
      const storeStages = storesOf(node).map((store) => {
        const number = maxStageWhere((other) => storesOf(other).includes(store));
        return number > asyncCount ? rejectSharedStore(store.name) : number;
      });
      numbers.set(node, Math.max(childStage + Number(isAsync(node)), sharedStage, ...storeStages));
      hasChanged ||= numbers.get(node) !== before;
    }
  }
  return numbers;
}

function isAsync(node: PlanNode): boolean {
  return node.kind === "processor" && node.mapping !== undefined;
}

function rejectSharedStore(name: string): never {
  throwInvalidTopology(
    `State is shared between operators upstream and downstream of mapValuesAsync (see store ${name}), ` +
      "so results would depend on the timing of the calls. Put .repartition() after " +
      "mapValuesAsync, or keep the upstream data in the value that it returns.",
  );
}
