import { ProtocolError } from "@naru/protocol";
import type { Admin } from "../admin.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import { INTERNAL_TOPICS } from "./internal-topics.ts";

const HIGH_WATERMARK = -1;

/** Deletes all records of a topic. Rejects an internal or compacted topic. */
export async function emptyTopic(
  admin: Admin,
  topic: string,
  options: AdminCallOptions = {},
): Promise<void> {
  const { isInternal, partitions } = await admin.describeTopic(topic, options);
  if (isInternal || INTERNAL_TOPICS.has(topic))
    throw new ProtocolError(
      "INVALID_TOPIC_EXCEPTION",
      `Cannot empty ${topic}: it is an internal topic.`,
    );

  const all = partitions.map(({ partition }) => ({
    topic,
    partition,
    beforeOffset: HIGH_WATERMARK,
  }));
  try {
    await admin.deleteRecords(all, options);
  } catch (error) {
    const { code } = ((error as Error).cause ?? error) as ProtocolError;
    if (code !== "POLICY_VIOLATION") throw error;
    throw new ProtocolError(
      code,
      `Cannot empty ${topic}: its cleanup.policy does not include delete. ` +
        "For a compacted topic, set cleanup.policy=compact,delete, empty the topic, and restore the policy.",
      { cause: error },
    );
  }
}
