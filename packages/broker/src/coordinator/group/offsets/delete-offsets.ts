import { codeOf, type ErrorName } from "@naru/protocol";
import type {
  OffsetDeleteRequest,
  OffsetDeleteResponseDraft,
} from "@naru/protocol/messages/offset-delete";
import type { ReplyTo } from "../../runtime/step.ts";
import type { GroupContext, GroupStep } from "../group-step.ts";

/** Handles OffsetDelete. Offsets of topics that members subscribe to are not deleted. */
export function deleteOffsets(
  { state, step }: GroupContext,
  request: OffsetDeleteRequest,
  to: ReplyTo<OffsetDeleteResponseDraft>,
): void {
  const { groupId } = request;
  const group = state.groups.get(groupId);
  if (group === undefined || group.type === "share") {
    step.reply(to, failedOffsetDelete("GROUP_ID_NOT_FOUND"));
    return;
  }
  if (group.type === "classic" && group.members.size > 0 && !group.usesConsumerProtocol) {
    step.reply(to, failedOffsetDelete("NON_EMPTY_GROUP"));
    return;
  }

  const topics = request.topics.map(({ name, partitions }) => {
    const isSubscribed = group.isSubscribedTo(name);
    const errorCode = codeOf(isSubscribed ? "GROUP_SUBSCRIBED_TO_TOPIC" : "NONE");
    return {
      name,
      partitions: partitions.map(({ partitionIndex }) => {
        const exists =
          state.offsets.find(groupId, name, partitionIndex) !== undefined ||
          state.offsets.isPending(groupId, name, partitionIndex);
        if (!isSubscribed && exists) step.write(offsetTombstone(groupId, name, partitionIndex));
        return { partitionIndex, errorCode };
      }),
    };
  });

  step.reply(to, { errorCode: 0, throttleTimeMs: 0, topics });
}

export function failedOffsetDelete(error: ErrorName): OffsetDeleteResponseDraft {
  return { errorCode: codeOf(error), throttleTimeMs: 0, topics: [] };
}

/** Deletes all offsets of a group, including those of open transactions. */
export function deleteAllOffsets({ state, step }: GroupContext, groupId: string): void {
  for (const { topic, partition } of state.offsets.keysOf(groupId)) {
    step.write(offsetTombstone(groupId, topic, partition));
  }
}

/** Deletes the offsets of all groups for deleted topics. */
export function deleteOffsetsOfTopics(
  { state, step }: GroupContext,
  topics: ReadonlySet<string>,
): void {
  step.canSplitBatch = true;
  for (const groupId of state.offsets.groupsOf(topics)) {
    for (const { topic, partition } of state.offsets.keysOf(groupId)) {
      if (topics.has(topic)) step.write(offsetTombstone(groupId, topic, partition));
    }
  }
}

export function offsetTombstone(
  group: string,
  topic: string,
  partition: number,
): Parameters<GroupStep["write"]>[0] {
  return {
    type: "OffsetCommit",
    key: { group, topic, partition },
    version: null,
    value: null,
  };
}
