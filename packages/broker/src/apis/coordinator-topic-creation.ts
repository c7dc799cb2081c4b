import { errorByCode } from "@naru/protocol";
import type { CreateTopicsRequestCreatableTopicDraft } from "@naru/protocol/messages/create-topics";
import type { Logger } from "@naru/runtime";
import type { BrokerConfig } from "../config/broker-config.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "controller" | "config"> & { readonly logger: Logger };

const TIMEOUT_MS = 30_000;

/** A coordinator's topic, and how it is created when a client first needs it. */
export interface CoordinatorTopic {
  readonly name: string;
  /** What clients cannot use without the topic, for the message in the log. */
  readonly uses: string;
  /** The key of its replication factor, for the same message. */
  readonly replicasKey: string;
  numPartitions(config: BrokerConfig): number;
  replicationFactor(config: BrokerConfig): number;
  configs(config: BrokerConfig): Readonly<Record<string, string>>;
}

/** The topic as CreateTopics takes it, with the settings that hold now. */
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

/**
 * Creates a coordinator's topic when the first client looks for the coordinator, configured as in
 * Kafka.
 */
export class CoordinatorTopicCreation {
  readonly #broker: Broker;
  readonly #topic: CoordinatorTopic;
  #underWay: Promise<void> | undefined;
  #lastRefusal = "";

  constructor(broker: Broker, topic: CoordinatorTopic) {
    this.#broker = broker;
    this.#topic = topic;
  }

  /** Resolves when the topic is served, or could not be created; the log then says why. */
  create(): Promise<void> {
    this.#underWay ??= this.#ask()
      .catch((error: unknown) => this.#refused(String(error)))
      .finally(() => {
        this.#underWay = undefined;
      });
    return this.#underWay;
  }

  async #ask(): Promise<void> {
    const topic = creatableTopic(this.#topic, this.#broker.config());
    const request = { topics: [topic], timeoutMs: TIMEOUT_MS, validateOnly: false };
    // The broker asks in its own name: the client needs no permission to create topics.
    const response = await this.#broker.controller.request(controllerCalls.createTopics, request);
    const { errorCode = 0, errorMessage = null } = response.topics[0] ?? {};
    const error = errorByCode(errorCode);
    if (error !== "NONE" && error !== "TOPIC_ALREADY_EXISTS") {
      const advice = ` Start more brokers, or lower ${this.#topic.replicasKey}.`;
      this.#refused(
        `${error}: ${errorMessage ?? ""}${error === "INVALID_REPLICATION_FACTOR" ? advice : ""}`,
      );
    }
  }

  #refused(why: string): void {
    // Clients ask ten times a second.
    if (why === this.#lastRefusal) return;
    this.#lastRefusal = why;
    const { name, uses } = this.#topic;
    this.#broker.logger.error(
      `${name} could not be created: ${why} Until the topic exists, clients cannot use ` +
        `${uses}. They receive COORDINATOR_NOT_AVAILABLE and retry.`,
    );
  }
}
