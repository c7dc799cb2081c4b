import { errorByCode, isRetriable, type ApiError, type ErrorName } from "@naru/protocol";
import { produceCall } from "@naru/protocol/messages/produce";
import { messageOf, type Clock } from "@naru/runtime";
import { controllerCalls } from "../../controller/controller-calls.ts";
import type { ControllerChannel } from "../../controller/controller-channel.ts";
import { deadLettersEnabled } from "../../metadata/features-image.ts";
import { NO_LEADER } from "../../metadata/partition-image.ts";
import { ACKS_ALL } from "../../partition/append-request.ts";
import type { Replicas } from "../../partition/replicas.ts";
import type {
  DeadLetterFailure,
  DeadLetterTarget,
  DeadLetterTopics,
} from "../../share-partition/dead-letters/dead-letter-topics.ts";
import type { ClusterConfigs } from "../cluster-configs.ts";
import type { MetadataPublisher } from "../metadata-publisher.ts";
import type { OtherBrokers } from "../other-brokers.ts";

/** Below the default `replica.socket.timeout.ms`, which limits the wait for a response. */
const TIMEOUT_MS = 15_000;
const TOPIC_KEY = "errors.deadletterqueue.group.enable";

/** Overrides for errors that the protocol's retriable flag would misclassify. */
const failureKinds: Partial<Record<ErrorName, DeadLetterFailure["kind"]>> = {
  INVALID_RECORD: "records",
  MESSAGE_TOO_LARGE: "records",
  RECORD_LIST_TOO_LARGE: "records",
  // Occurs while a broker is restarting.
  INVALID_REPLICATION_FACTOR: "retriable",
  TOPIC_ALREADY_EXISTS: "retriable",
};

interface ClusterDeadLetterTopicsOptions {
  readonly clock: Clock;
  readonly nodeId: number;
  readonly replicas: Replicas;
  readonly publisher: MetadataPublisher;
  readonly configs: ClusterConfigs;
  readonly controller: ControllerChannel;
  readonly deadLetterLeaders: OtherBrokers;
}

/** Validates and creates dead-letter topics, and appends to them on this or another broker. */
export class ClusterDeadLetterTopics implements DeadLetterTopics {
  readonly #options: ClusterDeadLetterTopicsOptions;

  constructor(options: ClusterDeadLetterTopicsOptions) {
    this.#options = options;
  }

  areSupported(): boolean {
    return deadLettersEnabled(this.#options.publisher.image.features);
  }

  async resolve(
    topic: string,
    sourcePartition: number,
  ): Promise<DeadLetterTarget | DeadLetterFailure> {
    const { publisher, configs } = this.#options;
    const message = this.#misconfiguration(topic);
    if (message !== undefined) return { kind: "permanent", message };

    const createError = publisher.image.topics.byName(topic)
      ? undefined
      : await this.#create(topic);
    const image = publisher.image.topics.byName(topic);
    if (image === undefined) {
      const error = createError ?? { error: "UNKNOWN_TOPIC_OR_PARTITION", message: null };
      return failureOf(`The dead-letter topic ${topic} could not be created`, error);
    }

    const config = configs.topic(topic);
    if (!config.errorsDeadletterqueueGroupEnable) {
      const advice = `Set ${TOPIC_KEY}=true on it.`;
      return { kind: "permanent", message: `${topic} is not a dead-letter topic. ${advice}` };
    }

    const partition = sourcePartition % image.partitions.size;
    return { topic, topicId: image.id, partition, maxMessageBytes: config.maxMessageBytes };
  }

  async produce(
    target: DeadLetterTarget,
    batch: Uint8Array,
  ): Promise<DeadLetterFailure | undefined> {
    const { publisher, nodeId } = this.#options;
    const { topic, topicId, partition } = target;
    const leader = publisher.image.topics.byId(topicId)?.partitions.get(partition)?.leader;
    let result: ApiError = { error: "LEADER_NOT_AVAILABLE", message: null };
    if (leader === nodeId) result = await this.#append(target, batch);
    else if (leader !== undefined && leader !== NO_LEADER) {
      result = await this.#send(leader, target, batch).catch(networkError);
    }
    if (result.error === "NONE") return undefined;
    if (result.error === "TOPIC_AUTHORIZATION_FAILED") {
      result = { ...result, message: "Grant the brokers' principal Write on the topic." };
    }
    return failureOf(`The write to ${topic}-${partition} failed`, result);
  }

  #misconfiguration(topic: string): string | undefined {
    const { publisher, configs } = this.#options;
    const prefix = configs.broker.errorsDeadletterqueueTopicNamePrefix;
    if (topic === "") return "The group no longer sets errors.deadletterqueue.topic.name.";
    if (topic.startsWith("__")) return `The dead-letter topic ${topic} must not start with __.`;
    if (!topic.startsWith(prefix)) {
      return `The dead-letter topic ${topic} must start with ${prefix} (errors.deadletterqueue.topic.name.prefix).`;
    }
    const exists = publisher.image.topics.byName(topic) !== undefined;
    if (exists || configs.broker.errorsDeadletterqueueAutoCreateTopicsEnable) return undefined;
    return (
      `The dead-letter topic ${topic} does not exist. Create it with ${TOPIC_KEY}=true, ` +
      "or set errors.deadletterqueue.auto.create.topics.enable=true on the brokers."
    );
  }

  async #create(name: string): Promise<ApiError | undefined> {
    const configs = [
      { name: TOPIC_KEY, value: "true" },
      { name: "message.timestamp.type", value: "CreateTime" },
    ];
    const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments: [], configs }];
    const request = { topics, timeoutMs: TIMEOUT_MS, validateOnly: false };
    try {
      const response = await this.#options.controller.request(
        controllerCalls.createTopics,
        request,
      );
      const result = errorOf(response.topics[0]);
      return result.error === "NONE" ? undefined : result;
    } catch (error) {
      return networkError(error);
    }
  }

  #append(target: DeadLetterTarget, bytes: Uint8Array): Promise<ApiError> {
    const { replicas, clock } = this.#options;
    const partition = replicas.byId(target.topicId, target.partition);
    return new Promise((resolve) => {
      if (!partition?.isLeader) return resolve({ error: "NOT_LEADER_OR_FOLLOWER", message: null });
      const timer = clock.schedule(TIMEOUT_MS, () =>
        resolve({ error: "REQUEST_TIMED_OUT", message: null }),
      );
      partition.append({
        bytes,
        requiredAcks: ACKS_ALL,
        origin: "client",
        done: (error, { message }) => {
          timer.cancel();
          resolve({ error, message });
        },
      });
    });
  }

  async #send(leader: number, target: DeadLetterTarget, records: Uint8Array): Promise<ApiError> {
    const { topic: name, topicId, partition: index } = target;
    const { responses } = await this.#options.deadLetterLeaders.request(leader, produceCall, {
      acks: ACKS_ALL,
      timeoutMs: TIMEOUT_MS,
      topicData: [{ name, topicId, partitionData: [{ index, records }] }],
    });
    return errorOf(responses[0]?.partitionResponses[0]);
  }
}

function errorOf(result: { errorCode: number; errorMessage: string | null } | undefined): ApiError {
  if (result === undefined) return networkError("The response is empty.");
  return { error: errorByCode(result.errorCode), message: result.errorMessage };
}

function networkError(error: unknown): ApiError {
  return { error: "NETWORK_EXCEPTION", message: messageOf(error) };
}

function failureOf(action: string, { error, message }: ApiError): DeadLetterFailure {
  const kind = failureKinds[error] ?? (isRetriable(error) ? "retriable" : "permanent");
  return { kind, message: `${action}: ${error}.${message ? ` ${message}` : ""}` };
}
