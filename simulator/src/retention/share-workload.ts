import type { RetentionWorkload, Scenario } from "./scenario.ts";

const PARTITION = { topic: "jobs", partition: 0 };

/**
 * Checks that the start offsets of share groups never expire. The writes of a busy group let the
 * coordinator prune its log, which also has the state of an idle group.
 */
export function shareWorkload({ kafka, random, audit }: Scenario): RetentionWorkload {
  const admin = kafka.admin();
  const startOffsets = new Map<string, number>();

  const reset = async (groupId: string): Promise<void> => {
    const startOffset = random.integer(1_000_000);
    await admin.alterShareGroupOffsets(groupId, [{ ...PARTITION, startOffset }]);
    startOffsets.set(groupId, startOffset);
  };

  return {
    async prepare(): Promise<void> {
      await admin.createTopic({ name: PARTITION.topic, replicationFactor: 3 });
      await reset("idle-workers");
    },

    act: () => reset("busy-workers"),

    async check(): Promise<void> {
      for (const [groupId, startOffset] of startOffsets) {
        const [found] = await admin.listShareGroupOffsets(groupId);
        const exists = found?.startOffset === startOffset;
        audit.check(groupId, "start offset of a share group", { exists });
      }
    },
  };
}
