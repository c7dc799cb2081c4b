import type { ErrorName } from "@naru/protocol";
import type { ClassicGroup } from "./classic-group.ts";

/** Returns an error if the sender of a request is not a current member of the group. */
export function memberError(
  group: ClassicGroup,
  sender: { readonly memberId: string; readonly groupInstanceId: string | null },
): ErrorName | undefined {
  if (sender.groupInstanceId !== null) {
    const current = group.staticMembers.get(sender.groupInstanceId);
    if (current === undefined) return "UNKNOWN_MEMBER_ID";
    // Another process with the same instance id has replaced this member.
    if (current !== sender.memberId) return "FENCED_INSTANCE_ID";
  }
  return group.members.has(sender.memberId) ? undefined : "UNKNOWN_MEMBER_ID";
}
