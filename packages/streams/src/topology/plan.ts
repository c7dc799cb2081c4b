import type { Topic } from "@naru/client";
import { rejectAsyncSerde, type EmbeddedSerde, type Serdes } from "../bytes/codec.ts";
import type { NodeFactory, UserFunction } from "../processors/node-context.ts";
import type { StoreSpec } from "../state/store-spec.ts";
import { throwInvalidTopology } from "../streams-error.ts";

export interface SourceNode {
  readonly kind: "source";
  readonly name: string;
  readonly topics: readonly Topic[];
  /** Set for a repartition topic, whose name here lacks the application id prefix. */
  readonly isInternal?: true;
  readonly numberOfPartitions?: number | undefined;
  readonly isGlobal?: boolean;
  readonly timestampExtractor?: UserFunction<number> | undefined;
  readonly autoOffsetReset?: "earliest" | "latest" | undefined;
}

/** The function and limits of a `mapValuesAsync`. */
export interface AsyncMapping {
  readonly mapper: UserFunction;
  readonly concurrency: number;
  readonly timeoutMs: number;
  readonly retryIf: ((error: Error) => unknown) | undefined;
}

export interface ProcessorNode {
  readonly kind: "processor";
  readonly name: string;
  readonly parents: readonly string[];
  readonly stores: readonly StoreSpec[];
  readonly create: NodeFactory;
  /** Replaces the value of each record before the node receives it. */
  readonly mapping?: AsyncMapping | undefined;
  /** Set for a user's processor, which can schedule punctuators at any time. */
  readonly mayPunctuate?: true;
  /** Replaces a node that may have side effects, when the topology is run only to count bytes. */
  readonly withoutEffects?: NodeFactory | undefined;
}

export interface SinkNode {
  readonly kind: "sink";
  readonly name: string;
  readonly parents: readonly string[];
  readonly topic: Topic | UserFunction<Topic>;
  readonly isInternal?: true;
  /** Whether an internal topic keeps all windows of a key together, as an output topic does. */
  readonly ignoresWindows?: true;
  /** Set for the subscriptions of a foreign-key join, whose partitioner uses only the key. */
  readonly isSubscription?: true;
  readonly partitioner?: UserFunction<number> | undefined;
}

export type PlanNode = SourceNode | ProcessorNode | SinkNode;

/** Nodes connected by records or shared stores. It has one task per partition of its sources. */
export interface SubTopology {
  readonly id: number;
  /** Parents come before their children. */
  readonly nodes: readonly PlanNode[];
  readonly sources: readonly SourceNode[];
  /** In the order in which their caches are flushed. */
  readonly stores: readonly StoreSpec[];
  /** Whether this is a global table, which every instance reads in full and which has no tasks. */
  readonly isGlobal: boolean;
}

/** The physical topology, like Java's `InternalTopologyBuilder`. */
export class Plan {
  readonly nodes = new Map<string, PlanNode>();
  /** The source topics that serve as changelogs, by store name. */
  readonly restoredFrom = new Map<string, SourceNode>();
  /** The names of joined nodes. Their upstream topics must be co-partitioned. */
  readonly joined: (readonly string[])[] = [];
  /** The node of each stream-table join, and that of its table. */
  readonly tableJoins: { readonly join: string; readonly table: string }[] = [];
  /** The names of nodes that call each other, and so must run in the same stage of a task. */
  readonly sharedStages: (readonly string[])[] = [];
  readonly embeddedSerdes: EmbeddedSerde[] = [];
  readonly #stores = new Map<string, StoreSpec>();
  readonly #topics = new Set<string>();

  add(node: PlanNode): void {
    if (this.nodes.has(node.name))
      throwInvalidTopology(`Two nodes are named ${node.name}. Give one of them another name.`);
    if (node.kind === "processor") for (const store of node.stores) this.#addStore(store);
    if (node.kind === "source") for (const topic of node.topics) this.#addTopic(topic, node);
    this.nodes.set(node.name, node);
  }

  addProcessor(
    name: string,
    parents: readonly string[],
    create: NodeFactory,
    stores: readonly StoreSpec[] = [],
  ): void {
    this.add({ kind: "processor", name, parents, create, stores });
  }

  /** Returns the sub-topologies, numbered in the order of their first nodes, as in Java. */
  subTopologies(): SubTopology[] {
    const nodes = [...this.nodes.values()];
    const groups = new Map<string, Set<PlanNode>>();
    for (const node of nodes) {
      const storeSharers = nodes.filter((other) =>
        storesOf(other).some((store) => storesOf(node).includes(store)),
      );
      const neighbours = [...parentsOf(node), ...storeSharers.map(({ name }) => name)];
      const group = new Set([node, ...neighbours.flatMap((name) => [...(groups.get(name) ?? [])])]);
      for (const { name } of group) groups.set(name, group);
    }
    return [...new Set(groups.values())].map((group, id) =>
      subTopologyOf(
        id,
        nodes.filter((node) => group.has(node)),
      ),
    );
  }

  /** The sources whose records reach these nodes. */
  sourcesAbove(names: readonly string[]): SourceNode[] {
    return this.nodesAbove(names).filter((node) => node.kind === "source");
  }

  /** These nodes and their ancestors, nearest first. */
  nodesAbove(names: readonly string[]): PlanNode[] {
    const reached = new Set(names.map((name) => this.nodes.get(name)!));
    for (const node of reached)
      for (const name of parentsOf(node)) reached.add(this.nodes.get(name)!);
    return [...reached];
  }

  #addStore(store: StoreSpec): void {
    if ((this.#stores.get(store.name) ?? store) !== store) {
      throwInvalidTopology(`Two stores are named ${store.name}. Give one of them another name.`);
    }
    checkSynchronous(`store ${store.name}`, store);
    this.#stores.set(store.name, store);
  }

  #addTopic(topic: Topic, { isInternal }: SourceNode): void {
    if (this.#topics.has(topic.name)) {
      throwInvalidTopology(
        `Topic ${topic.name} has two sources. Read it once, and use that stream or table twice.`,
      );
    }
    if (isInternal) checkSynchronous(`topic ${topic.name}`, topic);
    this.#topics.add(topic.name);
  }
}

export function subTopologyOf(id: number, nodes: readonly PlanNode[]): SubTopology {
  const sources = nodes.filter((node) => node.kind === "source");
  const isGlobal = sources.some((source) => source.isGlobal === true);
  return { id, nodes, sources, stores: [...new Set(nodes.flatMap(storesOf))], isGlobal };
}

export function parentsOf(node: PlanNode): readonly string[] {
  return node.kind === "source" ? [] : node.parents;
}

/** Returns the full name of a source's or sink's topic. */
export function topicName(
  applicationId: string,
  node: SourceNode | SinkNode,
  topic: Topic,
): string {
  return node.isInternal ? `${applicationId}-${topic.name}` : topic.name;
}

/** Returns the full names of the topics that these sources read. */
export function topicsOf(applicationId: string, sources: readonly SourceNode[]): string[] {
  return sources.flatMap((source) =>
    source.topics.map((topic) => topicName(applicationId, source, topic)),
  );
}

export function storesOf(node: PlanNode): readonly StoreSpec[] {
  return node.kind === "processor" ? node.stores : [];
}

function checkSynchronous(subject: string, serdes: Serdes): void {
  for (const part of ["key", "value"] as const)
    if (serdes[part].async) rejectAsyncSerde(subject, part);
}
