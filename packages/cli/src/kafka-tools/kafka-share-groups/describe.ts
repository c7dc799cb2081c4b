import type { ToolAdmin, ShareGroupDescription } from "@naru/client/tools";
import { partitionCount } from "../../group/group-lag.ts";
import type { Io } from "../../io.ts";
import { formatColumns } from "../framework/columns.ts";
import { assignmentText } from "../kafka-consumer-groups/describe.ts";
import type { ToolOptions } from "../kafka-consumer-groups/flags.ts";
import { parseNames } from "../kafka-consumer-groups/list.ts";

type Column<Row> = readonly [
  title: string,
  width: number | undefined,
  cell: (row: Row) => string | number,
];

/** Runs --list. */
export async function list(admin: ToolAdmin, options: ToolOptions, io: Io): Promise<number> {
  const states = parseNames(options.text("state"), ["Stable", "Dead", "Empty"], {
    list: "state list",
    all: "states",
  });
  const groups = await admin.listGroups({ types: ["share"], states });
  const rows = groups.map(({ groupId, groupState }) => [groupId, groupState]);
  const lines = options.has("state")
    ? formatColumns([["GROUP", "STATE"], ...rows], [15])
    : groups.map(({ groupId }) => groupId);
  for (const line of lines) io.out(line);
  return 0;
}

/** Returns the sorted group IDs that --group or --all-groups selects. */
export async function selectedGroups(admin: ToolAdmin, options: ToolOptions): Promise<string[]> {
  const groupIds = options.has("all-groups")
    ? (await admin.listGroups({ types: ["share"] })).map(({ groupId }) => groupId)
    : options.all("group");
  return [...new Set(groupIds)].sort();
}

/** Runs --describe, which prints the offsets, --members or --state of each group. */
export async function describe(admin: ToolAdmin, options: ToolOptions, io: Io): Promise<number> {
  const groupIds = await selectedGroups(admin, options);
  for (const group of await Promise.all(groupIds.map((id) => admin.describeShareGroup(id)))) {
    const view = options.has("members")
      ? memberLines
      : options.has("state")
        ? stateLines
        : undefined;
    if (view !== undefined && group.groupState === "Empty")
      io.err(`\nShare group '${group.groupId}' has no active members.`);
    const lines = view?.(group, options) ?? (await offsetLines(admin, group.groupId, options));
    if (lines.length > 0) for (const line of ["", ...lines]) io.out(line);
  }
  return 0;
}

async function offsetLines(
  admin: ToolAdmin,
  groupId: string,
  options: ToolOptions,
): Promise<string[]> {
  const offsets = await admin.listShareGroupOffsets(groupId);
  if (offsets.length === 0) return [`Share group '${groupId}' has no offset information.`];
  return table(offsets, options, [
    ["GROUP", 15, () => groupId],
    ["TOPIC", 15, ({ topic }) => topic],
    ["PARTITION", 10, ({ partition }) => partition],
    ["LEADER-EPOCH", 13, ({ leaderEpoch }) => leaderEpoch],
    ["START-OFFSET", 13, ({ startOffset }) => startOffset],
    ["LAG", undefined, ({ lag }) => lag],
  ]);
}

function memberLines({ groupId, members }: ShareGroupDescription, options: ToolOptions): string[] {
  if (members.length === 0) return [];
  const sorted = members.toSorted((a, b) => (a.memberId < b.memberId ? -1 : 1));
  return table(sorted, options, [
    ["GROUP", 15, () => groupId],
    ["CONSUMER-ID", 15, ({ memberId }) => memberId],
    ["HOST", 15, ({ host }) => host],
    ["CLIENT-ID", 15, ({ clientId }) => clientId],
    ["#PARTITIONS", 12, partitionCount],
    ["MEMBER-EPOCH", 13, ({ memberEpoch }) => memberEpoch],
    [
      "ASSIGNMENT",
      undefined,
      ({ assignment }) => (assignment.length === 0 ? "" : assignmentText(assignment)),
    ],
  ]);
}

function stateLines(group: ShareGroupDescription, options: ToolOptions): string[] {
  const { host, port, nodeId } = group.coordinator;
  return table([group], options, [
    ["GROUP", 15, ({ groupId }) => groupId],
    ["COORDINATOR (ID)", 25, () => `${host}:${port}  (${nodeId})`],
    ["STATE", 15, ({ groupState }) => groupState],
    ["GROUP-EPOCH", 12, ({ groupEpoch }) => groupEpoch],
    ["ASSIGNMENT-EPOCH", 17, ({ targetAssignmentEpoch }) => targetAssignmentEpoch],
    ["#MEMBERS", undefined, ({ members }) => members.length],
  ]);
}

/** Formats a table. Epochs are printed only with --verbose, and unknown numbers as a dash. */
function table<Row>(
  rows: readonly Row[],
  options: ToolOptions,
  all: readonly Column<Row>[],
): string[] {
  const visibleColumns = all.filter(
    ([title]) => options.has("verbose") || !title.endsWith("-EPOCH"),
  );
  const text = (value: string | number): string => (value === -1 ? "-" : String(value));
  const cells = rows.map((row) => visibleColumns.map(([, , cell]) => text(cell(row))));
  return formatColumns(
    [visibleColumns.map(([title]) => title), ...cells],
    visibleColumns.map(([, width]) => width),
  );
}
