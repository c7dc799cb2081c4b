import type { Admin, GroupDescription } from "@naru/client/tools";
import { noGroupError } from "./known-errors.ts";

/** The group, or undefined when there is none of that name. */
export async function findGroup(admin: Admin, name: string): Promise<GroupDescription | undefined> {
  try {
    const [group] = await admin.describeGroups([name]);
    return group;
  } catch (error) {
    if (noGroupError(error)) return undefined;
    throw error;
  }
}

/** What is said of a group that does not exist. */
export function noGroup(name: string): string {
  return `Group '${name}' does not exist. Run 'naru group list' to list groups.`;
}
