import type { LeaveGroupResponseDraft } from "@naru/protocol/messages/leave-group";
import type { ReplyTo } from "../../runtime/step.ts";
import {
  leaveClassicGroup,
  leaveResponse,
  type LeavingMember,
} from "../classic/leave-classic-group.ts";
import { leaveConsumerGroup } from "../consumer/leave-consumer-group.ts";
import type { GroupContext } from "../group-step.ts";

export interface LeaveCall {
  readonly groupId: string;
  readonly leavers: readonly LeavingMember[];
  readonly to: ReplyTo<LeaveGroupResponseDraft>;
}

/** LeaveGroup: removes one or several members; the group rebalances once for all of them. */
export function leaveGroup(context: GroupContext, { groupId, leavers, to }: LeaveCall): void {
  const group = context.state.groups.get(groupId);
  if (group?.type === "classic") return leaveClassicGroup(context, group, leavers, to);
  const errors =
    group === undefined || group.type === "share"
      ? leavers.map(() => "UNKNOWN_MEMBER_ID" as const)
      : leaveConsumerGroup(context, group, leavers);
  context.step.reply(to, leaveResponse(leavers, errors));
}
