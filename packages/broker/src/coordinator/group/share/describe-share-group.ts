import { codeOf, type ErrorName } from "@naru/protocol";
import type { ShareGroupDescribeResponseDescribedGroupDraft as DescribedGroup } from "@naru/protocol/messages/share-group-describe";
import type { GroupShardState } from "../group-shard-state.ts";
import { partitionLists } from "./share-group-records.ts";
import { findShareGroup } from "./find-share-group.ts";

/** ShareGroupDescribe: describes one share group. Deleted topics are omitted. */
export function describeShareGroup(state: GroupShardState, groupId: string): DescribedGroup {
  const group = findShareGroup(state, groupId);
  if ("error" in group) return shareGroupErrorResult(groupId, group.error, group.message);

  const { topics } = state;
  return {
    errorCode: 0,
    groupId,
    groupState: group.state,
    groupEpoch: group.groupEpoch,
    assignmentEpoch: group.assignmentEpoch,
    assignorName: "simple",
    members: Array.from(group.members.values(), (member) => {
      const topicPartitions = partitionLists(member.assigned).flatMap(({ topicId, partitions }) => {
        const topicName = topics.byId(topicId)?.name;
        return topicName === undefined ? [] : [{ topicId, topicName, partitions }];
      });
      return { ...member, assignment: { topicPartitions } };
    }),
  };
}

/** Returns the entry for a group that cannot be described. */
export function shareGroupErrorResult(
  groupId: string,
  error: ErrorName,
  errorMessage: string | null = null,
): DescribedGroup {
  const empty = {
    groupState: "",
    groupEpoch: 0,
    assignmentEpoch: 0,
    assignorName: "",
    members: [],
  };
  return { ...empty, groupId, errorCode: codeOf(error), errorMessage };
}
