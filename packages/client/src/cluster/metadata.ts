import type { ErrorName, ErrorPlace } from "@naru/protocol";
import type { BrokerView, ClusterView, PartitionView, TopicView } from "./cluster-view.ts";

/**
 * What a client knows of its cluster: one copy for its producers, consumers and admin calls.
 *
 * A response says something of the topics that it names, and nothing of the others, which stay.
 * Any broker may answer, also one that lags behind, so per partition:
 *
 *   same topicId and known leaderEpoch > new leaderEpoch   the known partition stays (KIP-320)
 *   another topicId                                        the topic was made anew: all is replaced
 */
export class Metadata {
  #view: Omit<ClusterView, "topics"> = { clusterId: null, controllerId: -1, brokers: new Map() };
  readonly #topics = new Map<string, TopicView>();
  readonly #errors = new Map<string, ErrorName>();
  readonly #names = new Map<string, string>();

  get clusterId(): string | null {
    return this.#view.clusterId;
  }

  /** -1 while there is none. */
  get controllerId(): number {
    return this.#view.controllerId;
  }

  /** By node id; empty before the first response. */
  get brokers(): ReadonlyMap<number, BrokerView> {
    return this.#view.brokers;
  }

  /** Known topics by name. */
  get topics(): ReadonlyMap<string, TopicView> {
    return this.#topics;
  }

  topic(name: string): TopicView | undefined {
    return this.#topics.get(name);
  }

  /** What the cluster last said against a topic, such as UNKNOWN_TOPIC_OR_PARTITION. */
  errorOf(name: string): ErrorName | undefined {
    return this.#errors.get(name);
  }

  /** The name of a topic by its id, as newer requests and responses call it. */
  nameOf(topicId: string): string | undefined {
    return this.#names.get(topicId);
  }

  /** undefined for a partition that is not known. */
  partition(topic: string, partition: number): PartitionView | undefined {
    return this.#topics.get(topic)?.partitions[partition];
  }

  /** The broker that leads a partition; undefined while none is known. */
  leaderOf(topic: string, partition: number): number | undefined {
    const leaderId = this.partition(topic, partition)?.leaderId ?? -1;
    return leaderId < 0 ? undefined : leaderId;
  }

  /** For an error: a partition, and the broker that was asked, by default its leader. */
  placeOf(
    { topic, partition }: { readonly topic: string; readonly partition: number },
    nodeId = this.leaderOf(topic, partition) ?? -1,
  ): ErrorPlace {
    const node = this.brokers.get(nodeId);
    return {
      topic,
      partition,
      broker: node === undefined ? undefined : `${node.host}:${node.port}`,
    };
  }

  /** Takes over what a response says. */
  merge(view: ClusterView): void {
    if (this.#view.clusterId !== null && this.#view.clusterId !== view.clusterId) this.#clear();
    this.#view = view;
    for (const topic of view.topics.values()) {
      if (topic.error === "NONE") this.#keep(topic);
      else this.#refuse(topic);
    }
  }

  /** Takes over a response to a request for all topics: one that it leaves out was deleted. */
  mergeAll(view: ClusterView): void {
    this.merge(view);
    for (const name of this.#topics.keys()) {
      if (!view.topics.has(name)) this.#refuse({ name, error: "UNKNOWN_TOPIC_OR_PARTITION" });
    }
  }

  /**
   * Takes over a leader that an error response named (KIP-951), unless a newer one is known;
   * returns whether it is news.
   */
  learnLeader(
    where: { readonly topic: string; readonly partition: number },
    leader: { readonly leaderId: number; readonly leaderEpoch: number },
  ): boolean {
    const topic = this.#topics.get(where.topic);
    const known = topic?.partitions[where.partition];
    if (topic === undefined || known === undefined) return false;
    if (leader.leaderId < 0 || leader.leaderEpoch <= known.leaderEpoch) return false;
    const partitions = topic.partitions.with(where.partition, { ...known, ...leader });
    this.#topics.set(topic.name, { ...topic, partitions });
    return true;
  }

  /** Takes over the addresses of brokers that an error response named. */
  learnBrokers(brokers: readonly BrokerView[]): void {
    if (brokers.length === 0) return;
    const all = new Map(this.#view.brokers);
    for (const broker of brokers) all.set(broker.nodeId, broker);
    this.#view = { ...this.#view, brokers: all };
  }

  forget(name: string): void {
    const topic = this.#topics.get(name);
    if (topic !== undefined) this.#names.delete(topic.topicId);
    this.#topics.delete(name);
    this.#errors.delete(name);
  }

  #keep(topic: TopicView): void {
    const known = this.#topics.get(topic.name);
    this.#errors.delete(topic.name);
    if (known === undefined || known.topicId !== topic.topicId) {
      this.forget(topic.name);
      this.#topics.set(topic.name, topic);
      this.#names.set(topic.topicId, topic.name);
      return;
    }
    const partitions = topic.partitions.map((partition, index) => {
      const before = known.partitions[index];
      return before !== undefined && before.leaderEpoch > partition.leaderEpoch
        ? before
        : partition;
    });
    this.#topics.set(topic.name, { ...topic, partitions });
  }

  /** A topic whose error may pass keeps what is known of it. */
  #refuse({ name, error }: Pick<TopicView, "name" | "error">): void {
    if (!PASSING.has(error)) this.forget(name);
    this.#errors.set(name, error);
  }

  #clear(): void {
    this.#topics.clear();
    this.#errors.clear();
    this.#names.clear();
  }
}

/** Errors of a topic in a Metadata response that say nothing against what was known before. */
const PASSING: ReadonlySet<ErrorName> = new Set(["LEADER_NOT_AVAILABLE", "REQUEST_TIMED_OUT"]);
