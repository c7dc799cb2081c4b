import { throwInvalidTopology } from "../streams-error.ts";
import { describePlan, mermaidOf } from "./description.ts";
import { labelOf, type Graph, type GraphNode } from "./graph.ts";
import { mergeAsJava } from "./java-merge.ts";
import { mergeBelowCommonNode } from "./naru-merge.ts";
import { parseOptimizations, invalidOptimizationText } from "./optimizations.ts";
import { Plan, type SourceNode } from "./plan.ts";
import { stageNumbers } from "./stage-numbers.ts";
import { notMerged, Wiring, type MergeOutcome } from "./wiring.ts";

/** A repartition topic of the unoptimized topology, and how each optimizer handles it. */
export interface RepartitionExplanation {
  /** The topic name without the application id prefix. */
  readonly topic: string;
  /**
   * For example, "groupByKey follows selectKey (KSTREAM-KEY-SELECT-0000000001), which changes the
   * key".
   */
  readonly reason: string;
  readonly all: MergeOutcome;
  readonly naru: MergeOutcome;
}

/** The nodes, stores and topics that a `StreamsBuilder` has built. */
export class Topology {
  /** The `topologyOptimization` that it was built with. */
  readonly optimization: string;
  /** Internal. May change in any version. */
  readonly plan = new Plan();
  readonly #graph: Graph;

  constructor(graph: Graph, optimization: string) {
    const optimizations =
      parseOptimizations(optimization) ??
      throwInvalidTopology(invalidOptimizationText(optimization));
    this.optimization = optimization;
    this.#graph = graph;

    const wiring = new Wiring(graph);
    mergeEqualSources(wiring);
    if (optimizations.has("merge.repartition.topics")) mergeAsJava(wiring);
    if (optimizations.has("naru")) mergeBelowCommonNode(wiring);

    for (const node of wiring.topologicalOrder()) {
      node.write({
        plan: this.plan,
        parents: wiring.parents(node).map(({ name }) => name),
        needsNullKeys: node.repartition !== undefined && wiring.needsNullKeys(node),
        reusesSourceTopics: optimizations.has("reuse.ktable.source.topics"),
        isSelfJoin: (join) =>
          optimizations.has("single.store.self.join") && wiring.parents(join).length === 1,
      });
    }
    // Rejects a topology that cannot be divided into stages before any task is created.
    stageNumbers(this.plan, [...this.plan.nodes.values()]);
  }

  /** Returns the same text as Java's `describe()`, with nodes in creation order. */
  describe(): string {
    return describePlan(this.plan);
  }

  /** Returns a flowchart for a `mermaid` block in Markdown. */
  toMermaid(): string {
    return mermaidOf(this.plan);
  }

  /** Returns the reason for each repartition topic, and how `"all"` and `"naru"` optimize it. */
  explain(): RepartitionExplanation[] {
    const all = mergeAsJava(new Wiring(this.#graph));
    const naru = mergeBelowCommonNode(new Wiring(this.#graph));
    const unoptimized = new Wiring(this.#graph);
    return unoptimized.nodes.flatMap((node) => {
      if (node.repartition === undefined) return [];
      const unmergedOutcome = notMerged(
        node,
        node.operator === "repartition" ? "it was asked for" : "it carries the changes of a table",
      );
      return {
        topic: node.repartition.topic,
        reason: reasonFor(unoptimized, node),
        all: all.get(node) ?? unmergedOutcome,
        naru: naru.get(node) ?? unmergedOutcome,
      };
    });
  }
}

function reasonFor(wiring: Wiring, node: GraphNode): string {
  const parent = node.parents[0]!;
  if (node.operator === "repartition") return `repartition follows ${labelOf(parent)}`;
  if (node.operator === "groupBy") return `${labelOf(parent)} changes the key`;
  return `${node.operator} follows ${labelOf(wiring.keyChangeAt(parent)!)}, which changes the key`;
}

/** Merges streams that read the same topics into one source. */
function mergeEqualSources(wiring: Wiring): void {
  const streams = wiring.nodes.filter(({ source }) => source !== undefined);
  for (const node of streams) {
    const first = streams.find(({ source }) => haveSameReadOptions(source!, node.source!))!;
    if (first !== node) wiring.remove(node, [first]);
  }
}

function haveSameReadOptions(a: SourceNode, b: SourceNode): boolean {
  return (
    a.timestampExtractor === b.timestampExtractor &&
    a.autoOffsetReset === b.autoOffsetReset &&
    a.topics.length === b.topics.length &&
    a.topics.every(({ name, key, value }) =>
      b.topics.some((other) => other.name === name && other.key === key && other.value === value),
    )
  );
}
