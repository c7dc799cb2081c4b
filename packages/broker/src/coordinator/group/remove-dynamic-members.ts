import { rebalanceAfterLeave, removeMember } from "./classic/leave-classic-group.ts";
import { removeConsumerMembers } from "./consumer/leave-consumer-group.ts";
import type { GroupContext } from "./group-step.ts";
import type { Group } from "./group.ts";
import { removeShareMember } from "./share/share-heartbeat.ts";

/** Removes members of any type of group as if they had left. Static members are kept. */
export function removeDynamicMembers(
  context: GroupContext,
  group: Group,
  memberIds: readonly string[],
): void {
  switch (group.type) {
    case "classic": {
      const staticIds = new Set(group.staticMembers.values());
      const dynamicIds = memberIds.filter((id) => !staticIds.has(id));
      for (const id of dynamicIds) removeMember(context.step, group, id);
      return rebalanceAfterLeave(context, group, dynamicIds.length);
    }
    case "consumer": {
      const members = memberIds.map((id) => group.members.get(id)!);
      const dynamic = members.filter(({ instanceId }) => instanceId === null);
      return removeConsumerMembers(context, group, dynamic);
    }
    case "share":
      for (const id of memberIds) removeShareMember(context, group, id, "left");
  }
}
