import type { Cluster } from "../../cluster/cluster.ts";
import type { ConsumerSettings } from "../consumer-settings.ts";
import { topicIdOf } from "../topic-id.ts";
import { CommitCalls } from "./commit-calls.ts";
import { GroupCoordinator } from "./group-coordinator.ts";
import type { GroupMetadata, OffsetToCommit } from "./group-member.ts";

/** A member that stopped without leaving its group, so its session may still be alive. */
export interface InterruptedMember {
  readonly metadata: GroupMetadata;
  /** The processed offsets that it could not commit. */
  readonly offsets: readonly (OffsetToCommit & { readonly topicId: string | undefined })[];
}

/** A long wait delays nothing, because the join that follows needs the coordinator too. */
const COMMIT_TIMEOUT_MS = 300_000;

/**
 * Commits the offsets with the interrupted member's id and generation, so the coordinator rejects
 * them if another member has taken over. Omits topics that were deleted or recreated since.
 */
export async function commitInterrupted(
  cluster: Cluster,
  settings: ConsumerSettings,
  { metadata, offsets }: InterruptedMember,
  signal: AbortSignal,
): Promise<void> {
  if (offsets.length === 0) return;

  const topics = [...new Set(offsets.map(({ topic }) => topic))];
  await cluster.withRetries("metadata", () => cluster.refresh(topics), { signal });
  const current = offsets.filter(
    ({ topic, topicId }) =>
      cluster.metadata.topic(topic) !== undefined && topicIdOf(cluster.metadata, topic) === topicId,
  );
  if (current.length === 0) return;

  const coordinator = new GroupCoordinator(cluster, metadata.groupId);
  const calls = new CommitCalls({
    cluster,
    coordinator,
    settings: { ...settings, defaultApiTimeoutMs: COMMIT_TIMEOUT_MS },
  });
  await calls
    .commit(current, { signal, member: () => metadata, isTransient: () => false, owns: () => true })
    .finally(() => coordinator.close());
}
