import type { ClusterDescription, TopicDescription } from "@naru/client";

/** A topic's state according to the cluster metadata. */
export class TopicState {
  readonly name: string;
  readonly partitions: TopicDescription["partitions"];

  constructor({ name, partitions }: Pick<TopicDescription, "name" | "partitions">) {
    this.name = name;
    this.partitions = partitions;
  }

  /** Whether every partition has a leader and all its replicas in sync. */
  get isInSync(): boolean {
    return this.partitions.every(
      ({ leader, isr, replicas }) => leader !== undefined && isr.length === replicas.length,
    );
  }
}

/** A snapshot of the cluster's state. */
export class ClusterState {
  readonly #topics: ReadonlyMap<string, TopicState>;
  /** Node IDs of the brokers that can be partition leaders. */
  readonly brokers: readonly number[];

  constructor(topics: readonly TopicDescription[], cluster: ClusterDescription) {
    this.#topics = new Map(topics.map((topic) => [topic.name, new TopicState(topic)]));
    this.brokers = cluster.nodes.filter(({ isFenced }) => !isFenced).map(({ nodeId }) => nodeId);
  }

  /** Returns a topic's state. A missing topic has no partitions and is not in sync. */
  topic(name: string): TopicState {
    return this.#topics.get(name) ?? new MissingTopic(name);
  }

  /** Returns the brokers, and the leader and ISR of each partition, as text. */
  toString(): string {
    const lines = [`brokers ${this.brokers.join(", ")}`];
    for (const { name, partitions } of this.#topics.values()) {
      for (const { partition, leader, replicas, isr } of partitions) {
        const leaderText = leader === undefined ? "no leader" : `leader ${leader}`;
        lines.push(
          `${name}-${partition}: ${leaderText}, replicas ${replicas.join()}, in sync ${isr.join()}`,
        );
      }
    }
    return lines.join("\n");
  }
}

class MissingTopic extends TopicState {
  constructor(name: string) {
    super({ name, partitions: [] });
  }

  override get isInSync(): boolean {
    return false;
  }
}
