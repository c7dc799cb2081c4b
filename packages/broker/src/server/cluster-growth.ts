/**
 * Replicates the data that a cluster created while it had fewer than three brokers.
 *
 * A check is due when this broker starts and when another one becomes active, and it waits for
 * three active brokers. It is not continuous, so that an operator can remove replicas in order to
 * shrink the cluster. Each broker changes only the partitions that it leads, so no two brokers plan
 * the same partition. The changes are ordinary admin requests, which any controller supports.
 */
import { errorByCode } from "@naru/protocol";
import { messageOf, type Logger } from "@naru/runtime";
import { hasRemoteController } from "../config/config-checks.ts";
import { FULL_REPLICATION, replicationFor } from "../config/replication-defaults.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";
import { addReplicas, type Candidate } from "../controller/place-replicas.ts";
import { isReassigning } from "../controller/reassignment.ts";
import { isActive, isCordoned } from "../metadata/brokers-image.ts";
import { configResourceTypes } from "../metadata/configs-image.ts";
import { ELIGIBLE_LEADER_REPLICAS } from "../metadata/feature-levels.ts";
import {
  OFFSETS_TOPIC,
  SHARE_STATE_TOPIC,
  TRANSACTION_TOPIC,
} from "../metadata/internal-topics.ts";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import type { ClusterConfigs } from "./cluster-configs.ts";
import type { MetadataPublisher } from "./metadata-publisher.ts";

const SCHEMAS_TOPIC = "_schemas";
const MIN_ISR = "min.insync.replicas";
const TIMEOUT_MS = 30_000;
const SET = 0;
const UPGRADE = 1;
const { BROKER, TOPIC } = configResourceTypes;

export interface ClusterGrowthOptions {
  readonly logger: Logger;
  readonly controller: ControllerChannel;
  readonly configs: ClusterConfigs;
}

/** A topic that the cluster depends on, and its configured replication. */
interface SystemTopic {
  readonly name: string;
  readonly factor: number;
  readonly minIsr?: number;
}

interface Outcome {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

export class ClusterGrowth {
  readonly #options: ClusterGrowthOptions;
  #isDue = true;
  #isRunning = false;

  /** Checks the cluster now, and whenever a broker becomes active. */
  static watch(publisher: MetadataPublisher, options: ClusterGrowthOptions): void {
    const growth = new ClusterGrowth(options);
    publisher.onPublished((delta) => growth.#onMetadataUpdate(delta));
    void growth.#check();
  }

  private constructor(options: ClusterGrowthOptions) {
    this.#options = options;
  }

  #onMetadataUpdate({ previous, image, brokers }: MetadataDelta): void {
    const hasJoined = (id: number): boolean =>
      isActive(image.brokers, id) && !isActive(previous.brokers, id);
    if (brokers.some(hasJoined)) this.#isDue = true;
    void this.#check();
  }

  /** Makes the changes if they are due. A lost request is repeated after the next update. */
  async #check(): Promise<void> {
    const { controller, configs, logger } = this.#options;
    if (!this.#isDue || this.#isRunning) return;
    if (availableBrokers(controller.image).length < FULL_REPLICATION) return;

    this.#isDue = false;
    this.#isRunning = true;
    try {
      for (const topic of systemTopics(configs)) await this.#replicate(topic);
      if (!hasRemoteController(configs.broker)) await this.#storeMinIsr();
    } catch (error) {
      this.#isDue = true;
      logger.info(`Adding replicas was interrupted, and will be retried: ${messageOf(error)}`);
    } finally {
      this.#isRunning = false;
    }
  }

  async #replicate({ name, factor, minIsr = 1 }: SystemTopic): Promise<void> {
    const { controller, configs, logger } = this.#options;
    const count = Math.min(factor, FULL_REPLICATION);
    if (this.#plan(name, count).length === 0) return;

    if (configs.topic(name).minInsyncReplicas < minIsr && !(await this.#setMinIsr(name, minIsr)))
      return;
    const partitions = this.#plan(name, count);
    const response = await controller.request(controllerCalls.alterPartitionReassignments, {
      timeoutMs: TIMEOUT_MS,
      topics: [{ name, partitions }],
    });

    const outcomes = [response, ...response.responses.flatMap((each) => each.partitions)];
    if (this.#succeeded(`raise the replication factor of ${name} to ${count}`, outcomes))
      logger.info(`Raising ${partitions.length} partition(s) of ${name} to ${count} replicas.`);
  }

  #plan(name: string, count: number): { partitionIndex: number; replicas: number[] }[] {
    const { image } = this.#options.controller;
    const { nodeId } = this.#options.configs.broker;
    const available = availableBrokers(image);

    return [...(image.topics.byName(name)?.partitions ?? [])]
      .filter(([, each]) => each.leader === nodeId && !isReassigning(each))
      .filter(([, each]) => each.replicas.length < count)
      .map(([partitionIndex, { replicas }]) => {
        const current = replicas.map((id) => image.brokers.get(id) ?? unregistered(id));
        const target = addReplicas(current, available, { count, rotation: partitionIndex });
        // Spread the preferred leaders, so that one broker does not coordinate every group.
        const first = partitionIndex % target.length;
        return { partitionIndex, replicas: [...target.slice(first), ...target.slice(0, first)] };
      });
  }

  /** Gives a grown node the minimum ISR and the ELR (KIP-966) that other clusters start with. */
  async #storeMinIsr(): Promise<void> {
    const { controller, configs, logger } = this.#options;
    const { image } = controller;
    const isStored = [...image.configs.resources()].some(
      ({ type, name }) => type === BROKER && image.configs.of(type, name).has(MIN_ISR),
    );
    const minIsr = isStored ? undefined : minIsrOfGrownNode(image, configs);
    if (minIsr === undefined) return;

    // Both requests start in one iteration, so that a shutdown cannot separate them.
    const [isSet, upgrade] = await Promise.all([
      this.#setMinIsr("", minIsr),
      controller.request(controllerCalls.updateFeatures, {
        timeoutMs: TIMEOUT_MS,
        featureUpdates: [
          { feature: ELIGIBLE_LEADER_REPLICAS, maxVersionLevel: 1, upgradeType: UPGRADE },
        ],
      }),
    ]);
    if (this.#succeeded("enable eligible leader replicas", [upgrade]) && isSet)
      logger.info(
        `Set ${MIN_ISR}=${minIsr} for the cluster, and enabled eligible leader replicas.`,
      );
  }

  /** Sets the minimum ISR of a topic, or of the cluster if the name is empty. */
  async #setMinIsr(topic: string, count: number): Promise<boolean> {
    const configs = [{ name: MIN_ISR, configOperation: SET, value: String(count) }];
    const resource = { resourceType: topic === "" ? BROKER : TOPIC, resourceName: topic, configs };
    const { responses } = await this.#options.controller.request(
      controllerCalls.incrementalAlterConfigs,
      { resources: [resource], validateOnly: false },
    );
    return this.#succeeded(`set ${MIN_ISR}=${count} for ${topic || "the cluster"}`, responses);
  }

  #succeeded(action: string, outcomes: readonly Outcome[]): boolean {
    const failure = outcomes.find(({ errorCode }) => errorCode !== 0);
    if (failure === undefined) return true;

    this.#options.logger.warn(
      `The cluster has three brokers, but this one could not ${action}: ` +
        `${errorByCode(failure.errorCode)}. ${failure.errorMessage ?? ""} Make the change as an ` +
        "administrator, with 'naru topic alter' or 'naru feature upgrade'.",
    );
    return false;
  }
}

function systemTopics({ broker, layers }: ClusterConfigs): SystemTopic[] {
  const hasDefaultFactor = layers.staticConfig.has("default.replication.factor");
  return [
    { name: OFFSETS_TOPIC, factor: broker.offsetsTopicReplicationFactor },
    {
      name: TRANSACTION_TOPIC,
      factor: broker.transactionStateLogReplicationFactor,
      minIsr: broker.transactionStateLogMinIsr,
    },
    {
      name: SHARE_STATE_TOPIC,
      factor: broker.shareCoordinatorStateTopicReplicationFactor,
      minIsr: broker.shareCoordinatorStateTopicMinIsr,
    },
    {
      name: SCHEMAS_TOPIC,
      factor: hasDefaultFactor ? broker.defaultReplicationFactor : FULL_REPLICATION,
    },
  ];
}

/** Returns undefined if the operator uses fewer than three replicas, and has set no minimum. */
function minIsrOfGrownNode(image: MetadataImage, configs: ClusterConfigs): number | undefined {
  const { broker, layers } = configs;
  if (layers.staticConfig.has(MIN_ISR)) return broker.minInsyncReplicas;

  // With a minimum of two, a topic with two replicas would reject writes during every restart.
  const hasTwoReplicas = [...image.topics.all()].some(({ partitions }) =>
    [...partitions.values()].some(({ replicas }) => replicas.length === 2),
  );
  if (hasTwoReplicas || broker.offsetsTopicReplicationFactor === 2) return undefined;
  if (broker.defaultReplicationFactor < FULL_REPLICATION) return undefined;
  return replicationFor(FULL_REPLICATION).minIsr;
}

function availableBrokers({ brokers }: MetadataImage): Candidate[] {
  return [...brokers.values()].filter((each) => isActive(brokers, each.id) && !isCordoned(each));
}

function unregistered(id: number): Candidate {
  return { id, rack: null, fenced: true };
}
