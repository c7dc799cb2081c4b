import { isDeepStrictEqual } from "node:util";
import { sortLinesByKey, type Outcome } from "./outcome.ts";
import { branchesRejoin, type Step } from "./trial.ts";

/** A class of nodes: its operators, and the pattern of its generated names. */
interface NodeKind {
  readonly operators: readonly string[];
  readonly generated: RegExp;
}

export const KEY_CHANGES: NodeKind = {
  operators: ["selectKey", "map", "flatMap", "groupBy", "process"],
  generated: /^KSTREAM-(KEY-SELECT|MAP|FLATMAP|PROCESSOR)-\d+$/,
};
export const PROCESS_VALUES: NodeKind = {
  operators: ["processValues"],
  generated: /^KSTREAM-PROCESSVALUES-\d+$/,
};

/**
 * Returns whether a node of this kind has lost a downstream repartition topic, according to
 * `describe()`. After a key change, that would split a key's state across tasks, which a
 * single-partition driver cannot detect.
 */
export function losesRepartition(
  { operators, generated }: NodeKind,
  steps: readonly Step[],
  { none, merged }: Record<"none" | "merged", Outcome>,
): boolean {
  const before = childrenIn(none);
  const after = childrenIn(merged);
  const customNames = steps
    .filter(({ operator }) => operators.includes(operator))
    .map(({ name }) => name);
  return [...before.keys()]
    .filter((node) => generated.test(node) || customNames.includes(node))
    .some((node) => {
      const reached = reachedFrom(node, before);
      return [...reachedFrom(node, after)].some(
        (each) => !reached.has(each) && !each.includes("-repartition-"),
      );
    });
}

/** Returns the output topics in which a key's results differ. Both runs must disable the cache. */
export function changedResults(
  steps: readonly Step[],
  { none, merged }: Record<"none" | "merged", Outcome>,
): string[] {
  return steps
    // Where two branches meet, the order of records with equal timestamps is undefined.
    .filter(({ operator }, index) => operator === "to" && !branchesRejoin(steps, index))
    .map(({ topic }) => topic!)
    .filter(
      (topic) =>
        !isDeepStrictEqual(
          sortLinesByKey(none.topics[topic] ?? []),
          sortLinesByKey(merged.topics[topic] ?? []),
        ),
    );
}

function childrenIn({ description }: Outcome): Map<string, string[]> {
  const nodes = description.matchAll(/(?:Source|Processor): (\S+) .*\n +--> (.*)/g);
  return new Map(Array.from(nodes, ([, name, children]) => [name!, children!.split(", ")]));
}

function reachedFrom(node: string, children: ReadonlyMap<string, string[]>): Set<string> {
  const reached = new Set([node]);
  for (const each of reached) for (const child of children.get(each) ?? []) reached.add(child);
  return reached;
}
