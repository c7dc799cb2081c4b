import {
  countText,
  nextStepText,
  sparklineOf,
  waitingText,
  type GroupLag,
  type GroupSummary,
  type LagFigures,
  type PartitionLag,
} from "@naru/monitor/words";
import { escapeControls } from "@naru/runtime";
import { table, type Column } from "../table.ts";

const BARS = "▁▂▃▄▅▆▇█";
const SPARKLINE_SAMPLES = 12;

function formatCount(value: number | null | undefined): string {
  return value === null || value === undefined ? "-" : countText(value);
}

function labelOf({ groupId, isShareGroup = false }: GroupSummary): string {
  return isShareGroup ? `${groupId} (share)` : groupId;
}

function sparkline(group: GroupSummary): string {
  const bars = sparklineOf(group).map((height) => BARS[Math.round(height * (BARS.length - 1))]);
  return bars.length < 2 ? "-" : bars.slice(-SPARKLINE_SAMPLES).join("");
}

const lagColumns: readonly Column<LagFigures>[] = [
  { title: "LAG", isNumber: true, cell: ({ lag }) => formatCount(lag) },
  { title: "WAITING", isNumber: true, cell: (row) => waitingText(row) },
  {
    title: "IN/S",
    isNumber: true,
    cell: ({ recordsPerSecond }) => formatCount(recordsPerSecond?.in),
  },
  {
    title: "OUT/S",
    isNumber: true,
    cell: ({ recordsPerSecond }) => formatCount(recordsPerSecond?.out),
  },
];

const groupColumns: readonly Column<GroupSummary>[] = [
  { title: "GROUP", cell: labelOf },
  ...lagColumns,
  { title: "TREND", cell: sparkline },
  { title: "HEALTH", cell: ({ health }) => health },
  { title: "REASON", cell: ({ reason }) => reason },
];

const partitionColumns: readonly Column<PartitionLag>[] = [
  { title: "TOPIC", cell: ({ topic }) => topic },
  { title: "PARTITION", isNumber: true, cell: ({ partition }) => partition },
  { title: "COMMITTED", isNumber: true, cell: ({ committedOffset }) => committedOffset ?? "-" },
  { title: "END", isNumber: true, cell: ({ endOffset }) => endOffset ?? "-" },
  ...lagColumns,
  { title: "HEALTH", cell: ({ health }) => health },
  {
    title: "MEMBER",
    cell: ({ member }) => (member === null ? "-" : `${member.clientId} ${member.host}`),
  },
];

export function groupsTable(groups: readonly GroupSummary[]): string[] {
  return table(groupColumns, groups);
}

export function partitionsTable(partitions: readonly PartitionLag[]): string[] {
  return table(partitionColumns, partitions);
}

/** Returns the summary lines that are printed above a group's partition table. */
export function groupSummaryLines(group: GroupLag): string[] {
  const { health, lag, memberCount, reason } = group;
  const firstStep = health === "ok" ? undefined : nextStepText(group);
  const head = `${labelOf(group)}: ${health}. Lag: ${formatCount(lag)}, waiting: ${waitingText(group)}, members: ${memberCount}.`;
  return [head, reason, ...(firstStep === undefined ? [] : [`Next step: ${firstStep}`]), ""].map(
    escapeControls,
  );
}
