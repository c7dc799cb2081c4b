import { topicName, topicsOf, type Plan, type PlanNode } from "../topology/plan.ts";

/** The topics that an application writes and reads itself, and that some task must wait for. */
export class TopicFlow {
  /** The names of the sinks that write each topic. */
  readonly sinks = new Map<string, string[]>();
  readonly #upstream = new Map<string, string[]>();
  readonly #tables = new Map<string, string[]>();

  constructor(plan: Plan, applicationId: string) {
    const nodes = [...plan.nodes.values()];
    const topicsAbove = (names: readonly string[]): string[] =>
      topicsOf(applicationId, plan.sourcesAbove(names));

    // Repartition topics form no cycle, so they come first. A sink that closes one is left out.
    const sinks = nodes
      .filter((node) => node.kind === "sink")
      .sort((a, b) => Number(b.isInternal ?? false) - Number(a.isInternal ?? false));
    for (const sink of sinks) {
      if (typeof sink.topic === "function") continue;
      const topic = topicName(applicationId, sink, sink.topic);
      const upstream = topicsAbove([sink.name]);
      if (upstream.includes(topic) || this.allAbove(upstream).has(topic)) continue;

      this.sinks.set(topic, [...(this.sinks.get(topic) ?? []), sink.name]);
      this.#upstream.set(topic, [...new Set([...this.upstreamOf(topic), ...upstream])]);
    }

    const groups = plan.subTopologies().map(({ sources }) => topicsOf(applicationId, sources));
    for (const { join, table } of plan.tableJoins) {
      const tables = topicsAbove([table]).filter(
        (topic) => this.sinks.has(topic) && !this.#dependsOnReader(topic, groups),
      );
      for (const topic of topicsAbove([join])) {
        const others = tables.filter((each) => each !== topic);
        this.#tables.set(topic, [...this.tablesOf(topic), ...others]);
      }
    }

    const timed = [
      ...topicsAbove(nodes.filter(usesStreamTime).map(({ name }) => name)),
      ...[...this.#tables.values()].flat(),
    ];
    const needed = this.allAbove(timed).union(new Set(timed));
    for (const topic of this.sinks.keys()) if (!needed.has(topic)) this.sinks.delete(topic);
  }

  /** Returns the topics whose records are processed into this one. */
  upstreamOf(topic: string): readonly string[] {
    return this.#upstream.get(topic) ?? [];
  }

  /** Returns the written topics of the tables that this topic's records are joined with. */
  tablesOf(topic: string): readonly string[] {
    return this.#tables.get(topic) ?? [];
  }

  /** Returns the topics that are upstream of these, at any distance. */
  allAbove(topics: readonly string[]): Set<string> {
    const above = new Set(topics.flatMap((topic) => this.upstreamOf(topic)));
    for (const topic of above) for (const each of this.upstreamOf(topic)) above.add(each);
    return above;
  }

  /** Returns the length of the longest chain of topics above this one. */
  depthOf(topic: string): number {
    return Math.max(-1, ...this.upstreamOf(topic).map((each) => this.depthOf(each))) + 1;
  }

  /**
   * Returns whether a topic's readers must run for it to be written, so that they cannot wait for
   * it. `groups` has the topics of each sub-topology, because a task waits with all its topics.
   */
  #dependsOnReader(topic: string, groups: readonly (readonly string[])[]): boolean {
    const needed = new Set(this.upstreamOf(topic));
    for (const each of needed) {
      const siblings = groups.find((group) => group.includes(each))!;
      for (const other of [...siblings, ...this.upstreamOf(each)]) needed.add(other);
    }
    return needed.has(topic);
  }
}

function usesStreamTime(node: PlanNode): boolean {
  if (node.kind !== "processor") return false;
  return node.mayPunctuate === true || node.stores.some(({ shape }) => shape.kind !== "keyValue");
}
