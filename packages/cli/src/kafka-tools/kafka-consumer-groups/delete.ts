import type { ToolAdmin } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import { javaException } from "../framework/java-exception.ts";
import type { ToolOptions } from "./flags.ts";
import { consumerGroups } from "./list.ts";

/** Runs --delete, and prints the reason for each group that could not be deleted. */
export async function deleteGroups(
  admin: ToolAdmin,
  options: ToolOptions,
  io: Io,
): Promise<number> {
  const groupIds = options.has("all-groups")
    ? (await consumerGroups(admin)).map(({ groupId }) => groupId)
    : [...new Set(options.all("group"))];
  const outcomes = await admin.deleteGroups(groupIds);
  const deletions = outcomes.map(({ name, error }) => ({
    name,
    failure: error === "NONE" ? undefined : javaException(error),
  }));
  return printDeletions("consumer", deletions, io);
}

/** Prints the groups that were deleted, and the failure of each other. Returns the exit code. */
export function printDeletions(
  type: "consumer" | "share",
  deletions: readonly { readonly name: string; readonly failure: string | undefined }[],
  io: Io,
): number {
  const failed = deletions.filter(({ failure }) => failure !== undefined);
  const deleted = deletions
    .filter(({ failure }) => failure === undefined)
    .map(({ name }) => `'${name}'`)
    .join(", ");
  if (failed.length === 0) {
    io.out(`Deletion of requested ${type} groups (${deleted}) was successful.`);
    return 0;
  }

  io.out("");
  io.out(`Error: Deletion of some ${type} groups failed:`);
  for (const { name, failure } of failed) {
    io.out(`* Group '${name}' could not be deleted due to: ${failure}`);
  }
  if (deleted !== "") {
    io.out("");
    io.out(`These ${type} groups were deleted successfully: ${deleted}`);
  }
  return 1;
}
