import { errorByCode } from "@naru/protocol";
import type { CreateTopicsRequestCreatableTopicDraft as Topic } from "@naru/protocol/messages/create-topics";
import { messageOf, type Logger } from "@naru/runtime";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";

const TIMEOUT_MS = 30_000;
/** Entries are separated by commas or white space, but a policy may also contain a comma. */
const ENTRIES = /[^\s,]+(?:(?<=:compact),delete(?![^\s,])|(?<=:delete),compact(?![^\s,]))?/g;
const FIELDS = /^([^:]+)(?::(\d{1,9})(?::(\d{1,4})(?::([^:]*))?)?)?$/;

/** Creates the topics of `naru.create.topics` that do not exist. Failures are only logged. */
export async function createStartupTopics(
  list: string,
  controller: ControllerChannel,
  logger: Logger,
): Promise<void> {
  for (const entry of list.match(ENTRIES) ?? []) {
    try {
      const topic = parseTopic(entry);
      if (controller.image.topics.byName(topic.name) === undefined) await create(topic, controller);
    } catch (error) {
      logger.warn(`Could not create the topic ${entry} at startup: ${messageOf(error)}`);
    }
  }
}

function parseTopic(entry: string): Topic {
  const [, name, partitions = -1, replicas = -1, policy] = FIELDS.exec(entry) ?? [];
  if (name === undefined) throw new Error("expected name[:partitions[:replicas[:policy]]].");

  return {
    name,
    numPartitions: Number(partitions),
    replicationFactor: Number(replicas),
    assignments: [],
    configs: policy ? [{ name: "cleanup.policy", value: policy }] : [],
  };
}

async function create(topic: Topic, controller: ControllerChannel): Promise<void> {
  const request = { topics: [topic], timeoutMs: TIMEOUT_MS, validateOnly: false };
  const { topics } = await controller.request(controllerCalls.createTopics, request);

  const error = errorByCode(topics[0]!.errorCode);
  if (error !== "NONE" && error !== "TOPIC_ALREADY_EXISTS")
    throw new Error(topics[0]!.errorMessage ?? error);
}
