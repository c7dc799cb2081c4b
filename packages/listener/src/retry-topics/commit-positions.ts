import type { GroupMetadata, Kafka, TopicPartition } from "@naru/client";
import { hasCode } from "../attempts/forwarding-producer.ts";

/** Together, these limit the wait for another application's members to commit. */
const POLL_INTERVAL_MS = 100;
const POLL_COUNT_MAX = 300;

/** The errors of a commit that is not from a current member of the group. */
const NOT_MEMBER_CODES = ["UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION", "STALE_MEMBER_EPOCH"] as const;

export interface GroupTopics {
  readonly groupId: string;
  /** The partition count of each topic. */
  readonly topics: ReadonlyMap<string, number>;
}

/**
 * Commits a starting offset for each partition that has none, so that no member can start behind a
 * forwarded record. Returns false if the group has members, and `member` is not one of them.
 */
export async function commitPositions(
  kafka: Kafka,
  group: GroupTopics,
  spec: "earliest" | "latest",
  member?: GroupMetadata,
): Promise<boolean> {
  const admin = kafka.admin();
  const { groupId } = group;
  const partitions = partitionsOf(group);
  // List the log offsets before the committed ones. Another process may commit, consume and forward
  // records between the two calls. In this order its commit is seen. In the reverse order it would
  // be overwritten with a later offset, and the forwarded records would be skipped.
  const positions = await admin.listOffsets(
    partitions.map((topicPartition) => ({ ...topicPartition, spec })),
    { isolationLevel: "read_committed" },
  );

  const committed = await admin.listConsumerGroupOffsets({ groupId, partitions });
  const missing = positions.filter((_, index) => (committed[index]?.offset ?? -1) < 0);
  if (missing.length === 0) return true;

  try {
    await admin.alterConsumerGroupOffsets(
      groupId,
      missing.map(({ topic, partition, offset }) => ({ topic, partition, offset })),
      member && { member },
    );
    return true;
  } catch (error) {
    if (!NOT_MEMBER_CODES.some((code) => hasCode(error, code))) throw error;
    return false;
  }
}

/**
 * Waits until the members of a group have committed every partition. Naru's members do so as they
 * join. A member of another program may start at the end, and must do so before a copy is written.
 * If it does not commit in time, the listener's own member commits the log start for it.
 */
export async function awaitPositions(
  kafka: Kafka,
  group: GroupTopics,
  { isStopped, member }: { isStopped: () => boolean; member: () => GroupMetadata },
): Promise<void> {
  const { groupId } = group;
  const partitions = partitionsOf(group);

  for (let count = 0; count < POLL_COUNT_MAX; count += 1) {
    if (isStopped()) return;
    const committed = await kafka.admin().listConsumerGroupOffsets({ groupId, partitions });
    if (partitions.every((_, index) => (committed[index]?.offset ?? -1) >= 0)) return;
    await kafka.runtime.clock.after(POLL_INTERVAL_MS);
  }

  while (!isStopped() && !(await commitPositions(kafka, group, "earliest", member())))
    await kafka.runtime.clock.after(POLL_INTERVAL_MS);
}

function partitionsOf({ topics }: GroupTopics): TopicPartition[] {
  return [...topics].flatMap(([topic, count]) =>
    Array.from({ length: count }, (_, partition) => ({ topic, partition })),
  );
}
