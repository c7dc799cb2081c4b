import { ItemError, type ToolAdmin, type ListedGroup } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import { formatColumns } from "../framework/columns.ts";
import { javaException, javaMessage } from "../framework/java-exception.ts";
import { printDeletions } from "../kafka-consumer-groups/delete.ts";
import type { ToolOptions } from "../kafka-consumer-groups/flags.ts";
import { selectedGroups } from "./describe.ts";

/** Runs --delete. It never deletes a group of another type. */
export async function deleteGroups(
  admin: ToolAdmin,
  options: ToolOptions,
  io: Io,
): Promise<number> {
  const shareGroups = await admin.listGroups({ types: ["share"] });
  const deletions = (await selectedGroups(admin, options)).map(async (name) => ({
    name,
    failure: await deleteGroup(admin, name, shareGroups),
  }));
  return printDeletions("share", await Promise.all(deletions), io);
}

/** Returns the exception that Kafka's tool prints, or undefined if the group was deleted. */
async function deleteGroup(
  admin: ToolAdmin,
  name: string,
  shareGroups: readonly ListedGroup[],
): Promise<string | undefined> {
  const group = shareGroups.find(({ groupId }) => groupId === name);
  if (group === undefined)
    return `java.lang.IllegalArgumentException: Group '${name}' is not a share group.`;
  if (group.groupState !== "Empty")
    return javaException("NON_EMPTY_GROUP", `Share group '${name}' is not EMPTY.`);
  const { error } = (await admin.deleteGroups([name]))[0]!;
  return error === "NONE" ? undefined : javaException(error);
}

/** Runs --delete-offsets, and prints the outcome for each topic. */
export async function deleteOffsets(
  admin: ToolAdmin,
  options: ToolOptions,
  io: Io,
): Promise<number> {
  const rows = [["TOPIC", "STATUS"]];
  let groupFailure: string[] = [];
  let exitCode = 0;
  for (const topic of [...new Set(options.all("topic"))].sort()) {
    try {
      await admin.deleteShareGroupOffsets(options.text("group")!, topic);
      rows.push([topic, "Successful"]);
    } catch (error) {
      if (!(error instanceof ItemError)) throw error;
      const status = `Error: ${error.brokerMessage ?? javaMessage(error.code)}`;
      rows.push([topic, status]);
      exitCode = 1;
      if (!error.code.includes("TOPIC")) groupFailure = ["", status];
    }
  }
  for (const line of [...groupFailure, "", ...formatColumns(rows, [15])]) io.out(line);
  return exitCode;
}
