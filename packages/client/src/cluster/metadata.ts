import { ZERO_UUID, type ErrorName, type ErrorPlace } from "@naru/protocol";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import type { BrokerHealth } from "./broker-health.ts";
import type {
  BrokerView,
  ClusterView,
  PartitionView,
  TopicLeaders,
  TopicView,
} from "./cluster-view.ts";

/** The part of `BrokerHealth` that the cache uses. */
type MetadataHealth = Pick<
  BrokerHealth,
  "unlistedBrokers" | "isUnlistedButConnected" | "onBrokerList" | "onClusterChange"
>;

/**
 * The cached cluster metadata, shared by a client's producers, consumers and admin calls.
 *
 * A response updates only the topics that it contains. It may come from a broker that lags behind,
 * so each partition is merged by these rules:
 *
 *   different topicId                     replace it, because the topic was recreated or upgraded
 *   no leader, one replica                keep the cached partition while its fenced broker is
 *                                         connected, because no other broker can take over
 *   no leaderEpoch                        replace it, because the responses cannot be ordered
 *   lower leaderEpoch                     keep the cached partition (KIP-320)
 *   lower leaderEpoch, several in a row   replace it if the leader is the same, because the cached
 *                                         epoch was wrong, or if the topic has no ID, because it
 *                                         may have been recreated. Otherwise it is disputed, and
 *                                         a cross-check decides
 */
export class Metadata {
  #view: Omit<ClusterView, "topics"> = { clusterId: null, controllerId: -1, brokers: new Map() };
  readonly #topics = new Map<string, TopicView>();
  readonly #errors = new Map<string, ErrorName>();
  readonly #names = new Map<string, string>();
  /** For each cached partition, the number of consecutive responses with a lower leader epoch. */
  readonly #lowerEpochCounts = new WeakMap<PartitionView, number>();
  readonly #health: MetadataHealth;
  #version = 0;
  #isLoaded = false;

  constructor(health: MetadataHealth) {
    this.#health = health;
  }

  /** Whether a Metadata response has arrived. Until then, only coordinators can be known. */
  get isLoaded(): boolean {
    return this.#isLoaded;
  }

  /** Increases whenever a broker, a topic or a leader may have changed. */
  get version(): number {
    return this.#version;
  }

  get clusterId(): string | null {
    return this.#view.clusterId;
  }

  /** The controller's node id, or -1 if it is unknown. */
  get controllerId(): number {
    return this.#view.controllerId;
  }

  /** The brokers by node id. Empty before the first response. */
  get brokers(): ReadonlyMap<number, BrokerView> {
    return this.#view.brokers;
  }

  /** Returns the topics with a partition whose only replica is on this broker. */
  soleReplicaTopics(nodeId: number): string[] {
    const isSole = ({ replicas }: PartitionView): boolean =>
      replicas.length === 1 && replicas[0] === nodeId;
    const topics = [...this.#topics.values()].filter(({ partitions }) => partitions.some(isSole));
    return topics.map(({ name }) => name);
  }

  /** Known topics by name. */
  get topics(): ReadonlyMap<string, TopicView> {
    return this.#topics;
  }

  topic(name: string): TopicView | undefined {
    return this.#topics.get(name);
  }

  /** Returns the latest error for a topic, such as UNKNOWN_TOPIC_OR_PARTITION. */
  errorOf(name: string): ErrorName | undefined {
    return this.#errors.get(name);
  }

  /** Returns the name for a topic id. Newer API versions identify topics only by id. */
  nameOf(topicId: string): string | undefined {
    return this.#names.get(topicId);
  }

  /** Returns a partition, or undefined if it is unknown. */
  partition(topic: string, partition: number): PartitionView | undefined {
    return this.#topics.get(topic)?.partitions[partition];
  }

  /** Returns the node id of a partition's leader, or undefined if no leader is known. */
  leaderOf(topic: string, partition: number): number | undefined {
    const leaderId = this.partition(topic, partition)?.leaderId ?? -1;
    return leaderId < 0 ? undefined : leaderId;
  }

  /** Like `leaderOf`, but ignores an unlisted leader that another replica can succeed. */
  currentLeaderOf({ topic, partition }: TopicPartition): number | undefined {
    const isCurrent = this.isLeaderCurrent(topic, this.partition(topic, partition));
    return isCurrent ? this.leaderOf(topic, partition) : undefined;
  }

  /** Returns whether a partition still has the leader and the leader epoch of an earlier view. */
  isLeaderCurrent(topic: string, earlier: PartitionView | undefined): boolean {
    if (earlier === undefined) return false;
    if (this.#health.unlistedBrokers.has(earlier.leaderId) && earlier.replicas.length > 1)
      return false;

    const current = this.partition(topic, earlier.index);
    return current?.leaderId === earlier.leaderId && current.leaderEpoch === earlier.leaderEpoch;
  }

  /**
   * Returns the topic, partition and broker address for an error. The broker defaults to the
   * partition's leader.
   */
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

  /** Merges a Metadata response into the cache. */
  merge(view: ClusterView): void {
    if (this.#isFromStartingBroker(view)) return;

    const isOtherCluster = this.clusterId !== null && this.clusterId !== view.clusterId;
    this.#setView(view);
    this.#isLoaded = true;
    if (isOtherCluster) this.#clear();

    for (const topic of view.topics.values()) {
      if (topic.error === "NONE") this.#mergeTopic(topic);
      else this.#recordError(topic);
    }
  }

  /** Merges the response to a request for all topics. Topics that it omits have been deleted. */
  mergeAll(view: ClusterView): void {
    if (this.#isFromStartingBroker(view)) return;

    this.merge(view);
    for (const name of this.#topics.keys()) {
      if (!view.topics.has(name)) this.#recordError({ name, error: "UNKNOWN_TOPIC_OR_PARTITION" });
    }
  }

  /**
   * Applies the leader from an error response (KIP-951) if its epoch is newer than the cached one.
   * Returns whether it was applied.
   */
  learnLeader(
    topicPartition: { readonly topic: string; readonly partition: number },
    leader: { readonly leaderId: number; readonly leaderEpoch: number },
  ): boolean {
    const topic = this.#topics.get(topicPartition.topic);
    const known = topic?.partitions[topicPartition.partition];
    if (topic === undefined || known === undefined) return false;
    if (leader.leaderId < 0 || leader.leaderEpoch <= known.leaderEpoch) return false;
    const partitions = topic.partitions.with(topicPartition.partition, { ...known, ...leader });
    this.#topics.set(topic.name, { ...topic, partitions });
    this.#version += 1;
    return true;
  }

  /** Applies the newer leaders of a response, which may lag. No topic is added or removed. */
  learnLeaders(topics: readonly TopicLeaders[]): void {
    for (const { name: topic, topicId, partitions } of topics) {
      if (this.#topics.get(topic)?.topicId !== topicId) continue;
      for (const each of partitions) this.learnLeader({ topic, partition: each.index }, each);
    }
  }

  /** Returns whether responses keep reporting a lower leader epoch and another leader. */
  isDisputed(topic: string): boolean {
    return this.#topics.get(topic)?.partitions.some(this.#isDisputed) === true;
  }

  get disputedTopics(): TopicView[] {
    return [...this.#topics.values()].filter(({ name }) => this.isDisputed(name));
  }

  /** Accepts the lower epoch of a disputed partition if every view has one, as after a restore. */
  settleDisputes(views: readonly ClusterView[]): void {
    for (const topic of this.disputedTopics) {
      const partitions = topic.partitions.map((cached, index) => {
        const reported = views.map((view) => view.topics.get(topic.name)?.partitions[index]);
        const isLower = reported.every((each) => each && each.leaderEpoch < cached.leaderEpoch);
        return isLower && this.#isDisputed(cached) ? reported[0]! : cached;
      });
      this.#topics.set(topic.name, { ...topic, partitions });
      this.#version += 1;
    }
  }

  /** Adds or updates broker addresses that arrived outside a Metadata response. */
  learnBrokers(brokers: readonly BrokerView[]): void {
    if (brokers.length === 0) return;
    const all = new Map(this.#view.brokers);
    for (const broker of brokers) all.set(broker.nodeId, broker);
    this.#setView({ ...this.#view, brokers: all });
  }

  forget(name: string): void {
    const topic = this.#topics.get(name);
    if (topic !== undefined) this.#names.delete(topic.topicId);
    this.#topics.delete(name);
    this.#errors.delete(name);
    this.#version += 1;
  }

  #setView(view: Omit<ClusterView, "topics">): void {
    this.#health.onBrokerList({ before: this.brokers, after: view.brokers });
    this.#view = view;
    this.#version += 1;
  }

  /** A broker that has not received the metadata yet lists no brokers. Java ignores it too. */
  #isFromStartingBroker(view: ClusterView): boolean {
    return view.brokers.size === 0 && this.brokers.size > 0;
  }

  #mergeTopic(topic: TopicView): void {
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
      return before === undefined ? partition : this.#mergePartition(topic, before, partition);
    });
    this.#topics.set(topic.name, { ...topic, partitions });
  }

  #mergePartition(topic: TopicView, cached: PartitionView, received: PartitionView): PartitionView {
    const isKept = received.leaderId < 0 && this.#health.isUnlistedButConnected(cached.leaderId);
    if (isKept && received.replicas.length === 1 && cached.replicas.length === 1) return cached;

    if (received.leaderEpoch < 0 || received.leaderEpoch >= cached.leaderEpoch) return received;

    const count = (this.#lowerEpochCounts.get(cached) ?? 0) + 1;
    this.#lowerEpochCounts.set(cached, count);
    const mayBeStale = received.leaderId !== cached.leaderId && topic.topicId !== ZERO_UUID;
    return count < LOWER_EPOCH_RESPONSES || mayBeStale ? cached : received;
  }

  readonly #isDisputed = (cached: PartitionView): boolean =>
    (this.#lowerEpochCounts.get(cached) ?? 0) >= LOWER_EPOCH_RESPONSES;

  /** Records a topic's error. The cached topic is dropped unless the error is transient. */
  #recordError({ name, error }: Pick<TopicView, "name" | "error">): void {
    if (!TRANSIENT_ERRORS.has(error)) this.forget(name);
    this.#errors.set(name, error);
  }

  #clear(): void {
    this.#topics.clear();
    this.#errors.clear();
    this.#names.clear();
    this.#health.onClusterChange();
  }
}

/** The number of consecutive responses after which a lower leader epoch applies. */
const LOWER_EPOCH_RESPONSES = 5;

/** Topic errors in a Metadata response that do not invalidate the cached topic. */
const TRANSIENT_ERRORS: ReadonlySet<ErrorName> = new Set([
  "LEADER_NOT_AVAILABLE",
  "REQUEST_TIMED_OUT",
]);
