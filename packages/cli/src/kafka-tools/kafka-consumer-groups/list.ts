import type { ToolAdmin, ListedGroup } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import { formatColumns } from "../framework/columns.ts";
import { usageError } from "../framework/tool.ts";
import type { ToolOptions } from "./flags.ts";

const STATES = [
  "Stable",
  "PreparingRebalance",
  "Dead",
  "Empty",
  "Assigning",
  "CompletingRebalance",
  "Reconciling",
];
const TYPES = ["Consumer", "Classic"];

/** Runs --list. Prints names, or columns if states or types were requested. */
export async function list(admin: ToolAdmin, options: ToolOptions, io: Io): Promise<void> {
  const states = parseNames(options.text("state"), STATES, { list: "state list", all: "states" });
  const types = parseNames(options.text("type"), TYPES, { list: "types list", all: "types" });
  const groups = await consumerGroups(admin, { states, types });
  if (!options.has("state") && !options.has("type")) {
    for (const { groupId } of groups) io.out(groupId);
    return;
  }

  const cells = (group: string, type: string, state: string): string[] => [
    group,
    ...(options.has("type") ? [type] : []),
    ...(options.has("state") ? [state] : []),
  ];
  const rows = [
    cells("GROUP", "TYPE", "STATE"),
    ...groups.map(({ groupId, groupType, groupState }) =>
      cells(groupId, capitalize(groupType), groupState),
    ),
  ];

  const widest = Math.max(15, ...groups.map(({ groupId }) => groupId.length));
  for (const line of formatColumns(rows, [widest + 10, 20, 20])) io.out(line);
}

/** Returns the consumer groups, including those that only commit offsets. */
export async function consumerGroups(
  admin: ToolAdmin,
  options: { readonly states?: readonly string[]; readonly types?: readonly string[] } = {},
): Promise<ListedGroup[]> {
  const groups = await admin.listGroups(options);
  return groups.filter(({ protocolType }) => protocolType === "" || protocolType === "consumer");
}

/** Formats a group type such as `classic` as the tools print it. */
export function capitalize(word: string): string {
  return word.slice(0, 1).toUpperCase() + word.slice(1);
}

/** Parses a comma-separated list of names, ignoring case. */
export function parseNames(
  text: string | undefined,
  known: readonly string[],
  labels: { readonly list: string; readonly all: string },
): string[] {
  if (text === undefined) return [];
  return text.split(",").map((entry) => {
    const name = known.find((each) => each.toLowerCase() === entry.trim().toLowerCase());
    if (name !== undefined) return name;
    throw usageError(
      `Invalid ${labels.list} '${text}'. Valid ${labels.all} are: ${known.join(", ")}`,
    );
  });
}
