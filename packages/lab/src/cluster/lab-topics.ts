import type { Admin, Kafka, NewTopic } from "@naru/client";
import { isConfigRejected } from "@naru/client/tools";
import { messageOf } from "@naru/runtime";
import { partitionCountOf, replicaCountOf, type Settings } from "../goals/settings.ts";
import { indexes } from "../statistics.ts";
import { connect } from "./access.ts";
import type { LabCluster, OwnBrokers } from "./lab-cluster.ts";

/** Name prefix of all topics and groups that the lab creates. */
export const LAB_PREFIX = "naru-lab-";
const DELETE_TIMEOUT_MS = 15_000;

/** The temporary topics and groups of one measurement or trial. The lab writes to no others. */
export class LabTopics {
  readonly admin: Admin;
  readonly #kafka: Kafka;
  readonly #managedBrokers: OwnBrokers | undefined;
  readonly #deleteCommand: NonNullable<LabCluster["deleteCommand"]>;
  readonly #prefix: string;
  readonly #topics: string[] = [];
  readonly #groups: string[] = [];
  /** Brokers keep the configuration of a deleted group, so its keys are deleted by name. */
  readonly #groupConfigs: { type: "group"; name: string; delete: string[] }[] = [];
  #nameCount = 0;

  constructor(cluster: LabCluster) {
    this.#kafka = connect(cluster);
    this.#managedBrokers = cluster.own;
    this.#deleteCommand =
      cluster.deleteCommand ?? ((topics) => `naru topic delete ${topics.join(" ")}`);
    this.admin = this.#kafka.admin();
    this.#prefix = `${LAB_PREFIX}${cluster.runtime.random.integer(2 ** 31).toString(36)}`;
  }

  /** Creates a topic; with `brokerIds`, its replicas are on those brokers only. */
  async create(settings: Settings, brokerIds?: readonly number[]): Promise<string> {
    const name = this.#newName();
    const { partitions: _, "replication.factor": __, ...topicConfigs } = settings.topic;
    const [numPartitions, replicationFactor] = [
      partitionCountOf(settings),
      replicaCountOf(settings),
    ];
    const placement =
      brokerIds === undefined
        ? { numPartitions, replicationFactor }
        : {
            replicasAssignments: indexes(numPartitions).map((first) =>
              indexes(replicationFactor).map(
                (step) => brokerIds[(first + step) % brokerIds.length]!,
              ),
            ),
          };

    // Tracks the name first, because a request that times out may still create the topic.
    this.#topics.push(name);
    await this.#createWithConfigs({ name, ...placement }, topicConfigs);
    return name;
  }

  /** Returns a new consumer group id, after applying the group configuration to it. */
  async createGroup({ group }: Settings): Promise<string> {
    const name = this.#newName();
    this.#groups.push(name);
    if (Object.keys(group).length > 0) {
      await this.admin.incrementalAlterConfigs([{ type: "group", name, set: group }]);
      this.#groupConfigs.push({ type: "group", name, delete: Object.keys(group) });
    }
    return name;
  }

  /**
   * Writes a marker, a record without a value, to each partition with acks=all. Afterwards the
   * followers are fetching, and consumers can see all earlier records.
   */
  async writeMarkers(topic: string, settings: Settings, signal: AbortSignal): Promise<void> {
    const producer = this.#kafka.producer({ enableIdempotence: false });
    const close = (): void => void producer.close({ timeoutMs: 0 });
    signal.throwIfAborted();
    signal.addEventListener("abort", close);
    try {
      const partitions = indexes(partitionCountOf(settings));
      await producer.send(partitions.map((partition) => ({ topic, partition, value: null })));
    } finally {
      signal.removeEventListener("abort", close);
      close();
    }
  }

  /** Deletes all created topics and groups. The error names any topics that remain. */
  async close(): Promise<void> {
    try {
      this.#managedBrokers?.checkAlive();
      await this.#deleteAll();
    } finally {
      await this.closeWithoutDeleting();
    }
  }

  /** Cleans up after a failure. Rejects with the cause, and names any topics that remain. */
  async closeAndRethrow(cause: unknown): Promise<never> {
    const cleanupError = await this.close().catch(messageOf);
    this.#managedBrokers?.checkAlive();
    throw cleanupError === undefined
      ? cause
      : new Error(`${messageOf(cause)} Then ${cleanupError}`, { cause });
  }

  /** Closes the connections without deleting anything. */
  closeWithoutDeleting(): Promise<void> {
    return this.#kafka.close({ timeoutMs: 0 });
  }

  /** A cluster that rejects the settings can still be measured if they are its defaults. */
  async #createWithConfigs(
    topic: NewTopic,
    settings: Readonly<Record<string, string>>,
  ): Promise<void> {
    // Latency is measured from the record timestamp, so the broker must not overwrite it.
    const required = { "message.timestamp.type": "CreateTime" };
    const configs = { ...settings, ...required };
    try {
      await this.admin.createTopic({ ...topic, configs });
    } catch (error) {
      if (!isConfigRejected(error)) throw error;

      await this.admin.createTopic({ ...topic, configs: required });
      const [actual] = await this.admin.describeConfigs([{ type: "topic", name: topic.name }]);
      if (Object.entries(configs).some(([key, value]) => actual!.entries.get(key)?.value !== value))
        throw error;
    }
  }

  async #deleteAll(): Promise<void> {
    const options = { timeoutMs: DELETE_TIMEOUT_MS };
    const [topics, groups] = [this.#topics, this.#groups];

    if (this.#groupConfigs.length > 0) {
      await this.admin.incrementalAlterConfigs(this.#groupConfigs, options).catch(() => {});
    }
    // Errors are ignored. A group without commits does not exist, and any other expires once its
    // topic is deleted.
    if (groups.length > 0) await this.admin.deleteConsumerGroups(groups, options).catch(() => {});

    try {
      if (topics.length > 0) await this.admin.deleteTopics(topics, options);
    } catch (error) {
      const listed = await this.admin.listTopics(options).catch(() => undefined);
      const remaining = topics.filter(
        (topic) => listed?.some(({ name }) => name === topic) ?? true,
      );
      if (remaining.length > 0) {
        // A temporary cluster is discarded with its topics.
        const advice =
          this.#managedBrokers === undefined
            ? ` Delete with: ${this.#deleteCommand(remaining)}`
            : "";
        throw new Error(`the lab could not delete its topics: ${messageOf(error)}${advice}`, {
          cause: error,
        });
      }
    }
  }

  #newName(): string {
    this.#nameCount += 1;
    return `${this.#prefix}-${this.#nameCount}`;
  }
}
