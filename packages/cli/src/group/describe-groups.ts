import { ToolAdmin, type GroupDescription } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { withCluster, type Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import { findGroup, unknownGroupText } from "./find-group.ts";
import { lagRows, shareLagRows, type LagRow } from "./group-lag.ts";
import type { DescribeOptions } from "./group-options.ts";

const columns: readonly Column<LagRow>[] = [
  { title: "TOPIC", cell: ({ topic }) => topic },
  { title: "PARTITION", isNumber: true, cell: ({ partition }) => partition },
  { title: "OFFSET", isNumber: true, cell: ({ offset }) => offset ?? "none" },
  { title: "END-OFFSET", isNumber: true, cell: ({ endOffset }) => endOffset ?? "none" },
  { title: "LAG", isNumber: true, cell: ({ lag }) => lag ?? "none" },
  { title: "MEMBER", cell: ({ member }) => member?.memberId ?? "-" },
];

const shareColumns = columns
  .filter(({ title }) => title !== "MEMBER")
  .map((column) => (column.title === "OFFSET" ? { ...column, title: "START-OFFSET" } : column));

interface Description {
  readonly group: GroupDescription;
  readonly rows: readonly LagRow[];
}

/** Runs `group describe`. Returns 1 if any of the groups does not exist. */
export async function describeGroups(
  options: DescribeOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const results = await withCluster(services, options, async (cluster) => {
    const admin = new ToolAdmin(cluster);
    return Promise.all(options.names.map((name) => describe(admin, name)));
  });
  for (const problem of results.filter((each) => typeof each === "string")) io.err(problem);
  const descriptions = results.filter((each) => typeof each !== "string");
  if (options.json) io.out(JSON.stringify(descriptions.map(jsonOf)));
  else for (const [index, each] of descriptions.entries()) print(each, index > 0, io);
  return descriptions.length === results.length ? 0 : 1;
}

async function describe(admin: ToolAdmin, name: string): Promise<Description | string> {
  const group = await findGroup(admin, name);
  if (group === undefined) return unknownGroupText(name);
  const rows = group.protocolType === "share" ? shareLagRows(admin, name) : lagRows(admin, group);
  return { group, rows: await rows };
}

function print({ group, rows }: Description, needsSeparator: boolean, io: Io): void {
  if (needsSeparator) io.out("");
  const { groupId, state, members, coordinator } = group;
  const isShareGroup = group.protocolType === "share";
  const status = isShareGroup ? `share group, ${state}` : state;
  io.out(`${groupId}  (${status}, members: ${members.length}, coordinator: ${coordinator.nodeId})`);
  if (rows.length === 0) io.out("  No committed offsets or assigned partitions.");
  else for (const line of table(isShareGroup ? shareColumns : columns, rows)) io.out(line);
}

function jsonOf({ group, rows }: Description): object {
  return {
    name: group.groupId,
    state: group.state,
    protocolType: group.protocolType,
    assignor: group.assignor,
    coordinator: group.coordinator.nodeId,
    memberCount: group.members.length,
    partitions: rows.map(({ topic, partition, offset, endOffset, lag, member }) => ({
      topic,
      partition,
      offset,
      endOffset,
      lag,
      memberId: member?.memberId ?? null,
    })),
  };
}
