import { failedSync, syncClassicGroup, type SyncCall } from "../classic/sync-classic-group.ts";
import { syncInConsumerGroup } from "../conversion/classic-member-sync.ts";
import type { GroupContext } from "../group-step.ts";

/** Handles SyncGroup. The leader submits the assignments, and each member receives its own. */
export function syncGroup(context: GroupContext, call: SyncCall): void {
  const { state, step } = context;
  const group = state.groups.get(call.request.groupId);
  if (group === undefined || group.type === "share")
    return step.reply(call.to, failedSync("UNKNOWN_MEMBER_ID"));
  if (group.type === "classic") return syncClassicGroup(context, group, call);
  const response = syncInConsumerGroup(context, group, call.request);
  step.reply(call.to, "error" in response ? failedSync(response.error) : response);
}
