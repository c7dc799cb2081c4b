import { errorByCode } from "@naru/protocol";
import type { CreateTopicsRequestCreatableTopicDraft } from "@naru/protocol/messages/create-topics";
import type { Logger } from "@naru/runtime";
import type { BrokerConfig } from "../config/broker-config.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "controller" | "config"> & { readonly logger: Logger };

const TIMEOUT_MS = 30_000;

/** Definition of a coordinator's internal topic, which is created on first use. */
export interface CoordinatorTopic {
  readonly name: string;
  /** The features that depend on the topic, for the error message. */
  readonly dependentFeatures: string;
  /** The config key of the topic's replication factor, for the error message. */
  readonly replicationFactorKey: string;
  numPartitions(config: BrokerConfig): number;
  replicationFactor(config: BrokerConfig): number;
  configs(config: BrokerConfig): Readonly<Record<string, string>>;
}

/** Builds the CreateTopics entry for a topic from the current broker config. */
export function creatableTopic(
  topic: CoordinatorTopic,
  config: BrokerConfig,
): CreateTopicsRequestCreatableTopicDraft {
  return {
    name: topic.name,
    numPartitions: topic.numPartitions(config),
    replicationFactor: topic.replicationFactor(config),
    assignments: [],
    configs: Object.entries(topic.configs(config)).map(([name, value]) => ({ name, value })),
  };
}

/** Creates a coordinator's internal topic, with Kafka's settings, on the first FindCoordinator. */
export class CoordinatorTopicCreation {
  readonly #broker: Broker;
  readonly #topic: CoordinatorTopic;
  #inFlight: Promise<void> | undefined;
  #lastFailure = "";

  constructor(broker: Broker, topic: CoordinatorTopic) {
    this.#broker = broker;
    this.#topic = topic;
  }

  /** Resolves when the topic has been created or the creation has failed. Failures are logged. */
  create(): Promise<void> {
    this.#inFlight ??= this.#requestCreation()
      .catch((error: unknown) => this.#logFailure(String(error)))
      .finally(() => {
        this.#inFlight = undefined;
      });
    return this.#inFlight;
  }

  async #requestCreation(): Promise<void> {
    const topic = creatableTopic(this.#topic, this.#broker.config());
    const request = { topics: [topic], timeoutMs: TIMEOUT_MS, validateOnly: false };
    // Sent as the broker's principal, so the client needs no ACL to create topics.
    const response = await this.#broker.controller.request(controllerCalls.createTopics, request);
    const { errorCode = 0, errorMessage = null } = response.topics[0] ?? {};
    const error = errorByCode(errorCode);
    if (error !== "NONE" && error !== "TOPIC_ALREADY_EXISTS") {
      const advice = ` Start more brokers, or lower ${this.#topic.replicationFactorKey}.`;
      this.#logFailure(
        `${error}: ${errorMessage ?? ""}${error === "INVALID_REPLICATION_FACTOR" ? advice : ""}`,
      );
    }
  }

  #logFailure(reason: string): void {
    // Log each reason once, because clients retry ten times a second.
    if (reason === this.#lastFailure) return;
    this.#lastFailure = reason;
    const { name, dependentFeatures } = this.#topic;
    this.#broker.logger.error(
      `${name} could not be created: ${reason} Until the topic exists, clients cannot use ` +
        `${dependentFeatures}. They receive COORDINATOR_NOT_AVAILABLE and retry.`,
    );
  }
}
