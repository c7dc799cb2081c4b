import type { Admin } from "@naru/client";
import { createWithFirstAccepted } from "@naru/client/parts";
import { messageOf } from "@naru/runtime";
import { codeOf } from "../streams-error.ts";
import type { TaskHost } from "../task/task-host.ts";

const SIZE_LIMIT_KEY = "max.message.bytes";
/** Space for the headers that describe the error. */
const ADDED_HEADER_BYTES = 128 * 1024;

/** Creates a missing dead-letter topic, with a size limit that fits the records of all inputs. */
export async function createDeadLetterTopic(
  { settings, logger }: TaskHost,
  admin: Admin,
  inputs: readonly string[],
): Promise<void> {
  const { errorsDeadLetterQueueTopicName: name, replicationFactor } = settings;
  if (name === null) return;

  try {
    if ((await admin.listTopics()).some((topic) => topic.name === name)) return;

    const inputConfigs = await admin.describeConfigs(
      inputs.map((each) => ({ type: "topic", name: each })),
    );
    const limit = Math.max(
      ...inputConfigs.map(({ entries }) => Number(entries.get(SIZE_LIMIT_KEY)?.value)),
    );
    const limits = [Math.min(limit + ADDED_HEADER_BYTES, 2 ** 31 - 1), limit];

    await createWithFirstAccepted(limits, (bytes) =>
      admin.createTopic({ name, replicationFactor, configs: { [SIZE_LIMIT_KEY]: String(bytes) } }),
    );
  } catch (error) {
    if (codeOf(error) === "TOPIC_ALREADY_EXISTS") return;
    // The broker may still create it at the first write.
    logger.warn(`streams: dead-letter topic ${name} was not created. ${messageOf(error)}`);
  }
}
