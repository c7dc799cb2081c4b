import type { Kafka, ShareConsumerOptions } from "@naru/client";
import { countWithStartOffset, shareOffsetsOf } from "@naru/client/parts";
import { advise, messageOf } from "@naru/runtime";
import { hasCode } from "../attempts/forwarding-producer.ts";

const RETRY_MS = 100;
const INITIALIZATION_TIMEOUT_MS = 60_000;

/** Waits until the coordinator has initialized the topics, and warns of a missing start offset. */
export async function awaitStartOffsets(
  kafka: Kafka,
  { groupId, topics }: Pick<ShareConsumerOptions, "groupId" | "topics">,
  signal: AbortSignal,
): Promise<void> {
  const { clock } = kafka.runtime;
  const deadlineMs = clock.monotonicMs() + INITIALIZATION_TIMEOUT_MS;

  const wait = async (topic: string): Promise<void> => {
    const { partitions } = await kafka.admin().describeTopic(topic, { signal });
    let offsets = await shareOffsetsOf(kafka.admin(), { groupId, signal }, topic);
    while (offsets.length < partitions.length && clock.monotonicMs() < deadlineMs) {
      await clock.after(RETRY_MS, signal);
      offsets = await shareOffsetsOf(kafka.admin(), { groupId, signal }, topic);
    }
    if (countWithStartOffset(offsets) < partitions.length)
      throw new Error("The broker has not stored one.");
  };

  const waits = topics.map((topic) =>
    wait(topic).catch((error: unknown) => {
      // The consumer warns of a missing topic.
      if (signal.aborted || hasCode(error, "UNKNOWN_TOPIC_OR_PARTITION")) return;
      advise(
        kafka,
        "NARU_SHARE_START_UNCONFIRMED",
        `share group ${groupId}: cannot confirm a start offset for each partition of ${topic}. ${messageOf(error)} ` +
          "Records sent before a partition's first fetch can be skipped, unless share.auto.offset.reset is earliest.",
      );
    }),
  );
  await Promise.all(waits);
}
