import type { ToolAdmin, GroupDescription } from "@naru/client/tools";
import { isGroupNotFoundError } from "./known-errors.ts";

/** Returns the consumer group or share group of that name, or undefined if there is none. */
export async function findGroup(
  admin: ToolAdmin,
  name: string,
): Promise<GroupDescription | undefined> {
  try {
    const [group] = await admin.describeGroups([name]);
    return group;
  } catch (error) {
    if (isGroupNotFoundError(error)) return findShareGroup(admin, name);
    throw error;
  }
}

async function findShareGroup(
  admin: ToolAdmin,
  name: string,
): Promise<GroupDescription | undefined> {
  const group = await admin.findShareGroup(name);
  if (group === undefined) return undefined;

  return {
    ...group,
    protocolType: "share",
    state: group.groupState,
    assignor: group.partitionAssignor,
    assignmentEpoch: group.targetAssignmentEpoch,
    members: group.members.map((member) => ({
      ...member,
      groupInstanceId: null,
      targetAssignment: null,
      isClassic: false,
    })),
  };
}

/** Returns the error message for a group that does not exist. */
export function unknownGroupText(name: string): string {
  return `Group '${name}' does not exist. Run 'naru group list' to list groups.`;
}
