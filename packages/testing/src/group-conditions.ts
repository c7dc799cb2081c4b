import type { Kafka } from "@naru/client";
import {
  assignmentOf,
  committedOffset,
  nameOf,
  topicsOf,
  type Group,
  type GroupProgress,
  type Position,
} from "./group-progress.ts";
import { describeNextRecord, endOffsets } from "./read-records.ts";

/** Returns why a group could miss a record that is sent now, or undefined if it is ready. */
export function whyNotReady(
  progress: GroupProgress,
  groupId: string,
  memberCount: number,
): string | undefined {
  const group = progress.find(groupId);
  if (group === undefined || group.members.length === 0) return progress.noMembers(groupId);
  if (group.members.length < memberCount)
    return `Group ${groupId} has ${group.members.length} of ${memberCount} members.`;
  const idle = assignmentOf(group).find((each) => progress.startOffset(group, each) === undefined);
  return (
    whyNotAssigned(progress, group) ??
    (idle &&
      `Group ${groupId} is assigned ${nameOf(idle)}, but a consumer with client ID ${idle.clientId} has not fetched it. It may be paused.`)
  );
}

function whyNotAssigned(progress: GroupProgress, group: Group): string | undefined {
  const { groupId, groupState } = group;
  if (!["Stable", "Empty"].includes(groupState))
    return `Group ${groupId} is rebalancing (${groupState}).`;
  const [topic] = progress.unassignedTopics(group);
  if (topic !== undefined)
    return `Group ${groupId} subscribes to ${topic}, but has none of its partitions. Create it with the option topics.`;
  if (topicsOf(group).length > 0) return undefined;
  return `Group ${groupId} has no partitions. Check that a consumer is running and that its topics exist.`;
}

/**
 * Checks whether groups have processed all records. One instance is reused for all polls of a wait.
 */
export class ConsumedCondition {
  readonly #groupIds: readonly string[];
  /** Descriptions of the records that earlier polls found, by position. */
  readonly #nextRecords = new Map<string, string | undefined>();

  constructor(groupIds: readonly string[]) {
    this.#groupIds = groupIds;
  }

  /**
   * Returns why the groups are not finished. The end offsets are read after all committed offsets,
   * so they include every record that a handler sent before its commit.
   */
  async check(kafka: Kafka, progress: GroupProgress): Promise<string[]> {
    const missing = this.#groupIds.filter((groupId) => progress.find(groupId) === undefined);
    if (missing.length > 0) return missing.map((groupId) => progress.noMembers(groupId));
    const named = this.#groupIds.map((groupId) => progress.find(groupId)!);
    const groups = new Set(named.flatMap((group) => [group, ...progress.retryGroupsOf(group)]));
    const reasons = await Promise.all(
      Array.from(groups, (group) => this.#checkGroup(kafka, progress, group)),
    );
    return reasons.flat().filter((each) => each !== undefined);
  }

  async #checkGroup(
    kafka: Kafka,
    progress: GroupProgress,
    group: Group,
  ): Promise<(string | undefined)[]> {
    const reasons = [whyNotAssigned(progress, group)];
    for (const end of await endOffsets(kafka, topicsOf(group))) {
      // A group that starts at the latest offset may never commit for an idle partition.
      const offset = committedOffset(group, end) ?? progress.startOffset(group, end) ?? 0;
      if (offset >= end.offset) continue;
      const next = await this.#next(kafka, { ...end, offset }, end.offset);
      const verb = group.isShare ? "acknowledged" : "committed";
      const state = group.members.length === 0 ? " has no members and" : "";
      if (next !== undefined)
        reasons.push(`Group ${group.groupId}${state} has not ${verb} ${next}.`);
    }
    return reasons;
  }

  /** Describes the next record to process. Markers and aborted records do not count. */
  async #next(kafka: Kafka, position: Position, endOffset: number): Promise<string | undefined> {
    const [stable] = await kafka
      .admin()
      .listOffsets([{ ...position, spec: "latest" }], { isolationLevel: "read_committed" });
    const key = `${nameOf(position)} ${position.offset} ${stable!.offset}`;
    if (!this.#nextRecords.has(key))
      this.#nextRecords.set(key, await describeNextRecord(kafka, position));
    const open = `${nameOf(position)} at offset ${stable!.offset}, which is in an open transaction`;
    return this.#nextRecords.get(key) ?? (stable!.offset < endOffset ? open : undefined);
  }
}
