import type { Kafka } from "@naru/client";
import {
  assignmentOf,
  committedOffset,
  partitionName,
  topicsOf,
  type Group,
  type GroupProgress,
  type Position,
} from "./group-progress.ts";
import { describeNextRecord, endOffsets } from "./read-records.ts";

const IN_OPEN_TRANSACTION = "which is in an open transaction";
/** The Java client, librdkafka and its bindings. */
const AUTO_COMMIT_CLIENTS = /rdkafka|^confluent-kafka|^apache-kafka-java/;

/** Returns why a group could miss a record that is sent now, or undefined if it is ready. */
export function whyNotReady(
  progress: GroupProgress,
  groupId: string,
  memberCount: number,
): string | undefined {
  const group = progress.find(groupId);
  if (group === undefined || group.members.length === 0) return progress.noMembersMessage(groupId);
  if (group.members.length < memberCount)
    return `Group ${groupId} has ${group.members.length} of ${memberCount} members.`;
  const idle = assignmentOf(group).find((each) => progress.startOffset(group, each) === undefined);
  return (
    whyNotAssigned(progress, group) ??
    (idle &&
      `Group ${groupId} is assigned ${partitionName(idle)}, but a consumer with ` +
        `client ID ${idle.clientId} has not fetched it. It may be paused.`)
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

/** Returns the likely reason why a group has not committed the record at a position. */
function likelyCause(progress: GroupProgress, group: Group, position: Position): string {
  if (group.members.length === 0) return "the consumer has stopped or crashed";
  if (!assignmentOf(group).some((each) => partitionName(each) === partitionName(position)))
    return (
      `${partitionName(position)} is not assigned to any member. A new partition may not be assigned ` +
      "until the consumer refreshes its metadata (metadata.max.age.ms, or metadataMaxAge in KafkaJS)"
    );
  if (group.isShare) return "the handler is still running or failing, or does not acknowledge";

  const startOffset = progress.startOffset(group, position) ?? 0;
  if (startOffset > position.offset)
    return `the consumer started at offset ${startOffset} instead of the committed offset`;

  const { software, fetchOffset } = progress.consumerOf(group, position);
  if (fetchOffset <= position.offset)
    return "the handler is still running or failing, or the partition is paused";
  if (AUTO_COMMIT_CLIENTS.test(software))
    return (
      `the record was fetched, but ${software} commits only every 5 s by default. ` +
      "Set auto.commit.interval.ms to 100, or timeoutMs above the interval. Otherwise, check the handler"
    );
  return "the record was fetched, but the handler is still running or failing, or the consumer does not commit the record's offset + 1";
}

/** Describes a record that a group skipped when it started, if there is one. */
export async function firstSkippedRecord(
  kafka: Kafka,
  progress: GroupProgress,
  group: Group,
): Promise<string | undefined> {
  const partitions = group.members.length > 0 ? assignmentOf(group) : group.offsets;
  for (const { topic, partition } of partitions) {
    const from = { topic, partition, offset: 0 };
    const endOffset = progress.skippedBefore(group, from);
    const record = endOffset > 0 ? await describeNextRecord(kafka, from, endOffset) : undefined;
    if (record !== undefined) return record;
  }
  return undefined;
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
    if (missing.length > 0) return missing.map((groupId) => progress.noMembersMessage(groupId));
    const requestedGroups = this.#groupIds.map((groupId) => progress.find(groupId)!);
    const groups = new Set(
      requestedGroups.flatMap((group) => [group, ...progress.retryGroupsOf(group)]),
    );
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
    let cause: string | undefined;
    for (const end of await endOffsets(kafka, topicsOf(group))) {
      // A group that starts at the latest offset may never commit for an idle partition.
      const offset = committedOffset(group, end) ?? progress.startOffset(group, end) ?? 0;
      if (offset >= end.offset) continue;
      const next = await this.#describeNext(kafka, { ...end, offset }, end.offset);
      const verb = group.isShare ? "acknowledged" : "committed";
      const state = group.members.length === 0 ? " has no members and" : "";
      if (next === undefined) continue;

      reasons.push(`Group ${group.groupId}${state} has not ${verb} ${next}.`);
      if (cause !== undefined || next.endsWith(IN_OPEN_TRANSACTION)) continue;
      cause = likelyCause(progress, group, { ...end, offset });
      reasons.push(`Likely cause: ${cause}.`);
    }
    return reasons;
  }

  /** Describes the next record to process. Markers and aborted records do not count. */
  async #describeNext(
    kafka: Kafka,
    position: Position,
    endOffset: number,
  ): Promise<string | undefined> {
    const [lastStable] = await kafka
      .admin()
      .listOffsets([{ ...position, spec: "latest" }], { isolationLevel: "read_committed" });
    const key = `${partitionName(position)} ${position.offset} ${lastStable!.offset}`;
    if (!this.#nextRecords.has(key))
      this.#nextRecords.set(key, await describeNextRecord(kafka, position));
    const openTransactionText = `${partitionName(position)} at offset ${lastStable!.offset}, ${IN_OPEN_TRANSACTION}`;
    return (
      this.#nextRecords.get(key) ??
      (lastStable!.offset < endOffset ? openTransactionText : undefined)
    );
  }
}
