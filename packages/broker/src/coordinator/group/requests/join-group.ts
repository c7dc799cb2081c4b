import { groupRecord } from "../classic/classic-group-record.ts";
import { ClassicGroup } from "../classic/classic-group.ts";
import { joinClassicGroup } from "../classic/join-classic-group.ts";
import type { JoinCall } from "../classic/joining-member.ts";
import { failedJoin } from "../classic/rebalance.ts";
import { joinConsumerGroup } from "../conversion/classic-member-join.ts";
import type { GroupContext } from "../group-step.ts";
import { removeEmptyGroup } from "../remove-empty-group.ts";

/** Handles JoinGroup, with which a classic member joins the next generation. */
export function joinGroup(context: GroupContext, call: JoinCall): void {
  const { groupId, memberId } = call.request;
  const existing = context.state.groups.get(groupId);
  if (existing?.type === "share") {
    return context.step.reply(call.to, failedJoin(memberId, "INCONSISTENT_GROUP_PROTOCOL"));
  }
  if (existing?.type === "consumer" && existing.state !== "Empty") {
    return joinConsumerGroup(context, existing, call);
  }
  const group = existing?.type === "classic" ? existing : newClassicGroup(context, call);
  if (typeof group === "string") context.step.reply(call.to, failedJoin(memberId, group));
  else joinClassicGroup(context, group, call);
}

/**
 * Creates a classic group and, like Kafka, writes its record at once. Replaces an empty consumer
 * group with the same id.
 */
function newClassicGroup(
  { state, step }: GroupContext,
  { request }: JoinCall,
): ClassicGroup | "UNKNOWN_MEMBER_ID" | "INCONSISTENT_GROUP_PROTOCOL" {
  const { groupId, memberId, protocolType, protocols } = request;
  if (memberId !== "") return "UNKNOWN_MEMBER_ID";
  if (!new ClassicGroup(groupId).supports(protocolType, protocols)) {
    return "INCONSISTENT_GROUP_PROTOCOL";
  }
  const existing = state.groups.get(groupId);
  if (existing !== undefined) removeEmptyGroup(step, existing);
  step.write(groupRecord(new ClassicGroup(groupId), step.nowMs));
  return state.getOrCreateClassicGroup(groupId);
}
