import { clusterBehind } from "@naru/client/tools";
import { nearestKey } from "@naru/config";
import { startMonitor, type GroupSummary, type Monitor, type PartitionLag } from "@naru/monitor";
import { english, isTrouble, warningTexts } from "@naru/monitor/words";
import { escapeControls, silentLogger, waitAtMost } from "@naru/runtime";
import { escapeLines, printText, type Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import { lagDeclaration, type LagOptions } from "./lag-options.ts";
import { groupSummaryLines, groupsTable, partitionsTable } from "./lag-tables.ts";
import { liveLag } from "./live-lag.ts";
import { MonitorFlags } from "./monitor-flags.ts";

const CONNECT_MS_MAX = 10_000;
const RECONNECT_BACKOFF_MS = 500;

interface Limit {
  readonly text: string;
  readonly metric: "unread" | "waitingMs";
  readonly max: number;
}

/**
 * Runs `lag [group]`. Returns 1 if no broker responds or the group does not exist. After a single
 * poll, `checkLimit` or `checkComplete` determines the exit code.
 */
export function lag(options: LagOptions, services: Services, io: Io): Promise<number> {
  const flags = new MonitorFlags(lagDeclaration, options.unknownArguments);
  const limit = options.failAbove === undefined ? undefined : limitOf(options.failAbove, flags);
  const settings = flags.validate({
    ...flags.pollingOptions(options),
    includeGroups: includePatternsOf(options),
    history: false,
    certainAboveMs: limit?.metric === "waitingMs" ? limit.max : undefined,
  });

  return withKafka(services, options, async (kafka) => {
    const deadlineMs = kafka.runtime.clock.monotonicMs() + CONNECT_MS_MAX;
    // Silence the logger, whose lines would corrupt the table. Warnings are printed separately.
    await using monitor = await startMonitor(kafka, { ...settings, logger: silentLogger });
    await waitForBroker(monitor, deadlineMs, services.stop);
    if (!monitor.status.isUp) {
      io.err(
        `naru: cannot reach a broker at ${clusterBehind(kafka).bootstrapServers}: ${monitor.status.failure}`,
      );
      io.err(
        "Start a broker with 'naru start', set its address with --bootstrap-server, or " +
          "pass TLS and SASL settings with --command-config.",
      );
      return 1;
    }

    if (options.group !== undefined && monitor.group(options.group) === undefined)
      return reportUnknownGroup(options.group, monitor, io);
    if (io.isInteractive && !options.once && !options.json && limit === undefined) {
      await liveLag(monitor, options.group, services.stop);
      return 0;
    }

    for (const text of warningTexts(monitor.status)) io.err(escapeControls(text));
    // Printing may wait for a pipe, and the results must not change meanwhile.
    await monitor.close();
    await print(monitor, options, io);
    if (limit === undefined) return checkComplete(monitor, options, io);
    if (options.includeGroups.length > 0 && monitor.view().summaries().length === 0) {
      io.err("No group matches --include-groups, so --fail-above checked nothing.");
      return 1;
    }
    return checkLimit(monitor, { ...limit, groupId: options.group }, io);
  });
}

/** The monitor hides a redrive group unless a pattern names it. */
function includePatternsOf({ group, includeGroups }: LagOptions): readonly string[] {
  if (!group?.endsWith(".redrive")) return includeGroups;
  return [...(includeGroups.length === 0 ? ["*"] : includeGroups), group];
}

function limitOf(text: string, flags: MonitorFlags): Limit {
  if (/^\d+$/.test(text)) return { text: `${text} records`, metric: "unread", max: Number(text) };
  return {
    text,
    metric: "waitingMs",
    max:
      flags.duration("--fail-above", text, "a duration such as 30s, or a number of records") ?? 0,
  };
}

/** Returns the reason why some groups may be missing. */
function incompleteReason({ status }: Monitor): string | undefined {
  if (status.groupLimit?.isReached === true) return warningTexts(status)[0];
  const notice = status.notices.find(({ kind }) => kind === "unlisted");
  return notice && english.notices[notice.kind](notice.subject);
}

/** Retries until a broker responds or the deadline passes, since it may still be starting. */
async function waitForBroker(
  monitor: Monitor,
  deadlineMs: number,
  stop: AbortSignal,
): Promise<void> {
  const { clock } = monitor;
  while (!monitor.status.isUp && !stop.aborted && clock.monotonicMs() < deadlineMs) {
    await clock.after(RECONNECT_BACKOFF_MS);
    await waitAtMost(clock, Math.max(0, deadlineMs - clock.monotonicMs()), monitor.refresh());
  }
}

function reportUnknownGroup(groupId: string, monitor: Monitor, io: Io): number {
  const nearest = nearestKey(
    groupId,
    monitor
      .view()
      .summaries()
      .map((group) => group.groupId),
  );
  const hint =
    nearest === undefined
      ? "Run 'naru lag' to list the groups that you are authorized to describe."
      : `Did you mean '${nearest}'?`;
  io.err(
    escapeControls(
      `Consumer group '${groupId}' was not found. ${incompleteReason(monitor) ?? hint}`,
    ),
  );
  return 1;
}

async function print(monitor: Monitor, { group, json }: LagOptions, io: Io): Promise<void> {
  const selectedGroup = group === undefined ? undefined : monitor.group(group);
  const groups = monitor.view().summaries();
  if (json && selectedGroup === undefined && groups.length > 0)
    await printJsonArray(monitor, groups, io);
  else if (json) printText(io, JSON.stringify(selectedGroup ?? [], undefined, 2));
  else if (selectedGroup !== undefined)
    printText(
      io,
      [...groupSummaryLines(selectedGroup), ...partitionsTable(selectedGroup.partitions)].join(
        "\n",
      ),
    );
  else if (groups.length > 0) printText(io, groupsTable(groups).join("\n"));
  else io.err("No consumer groups found. Create one with 'naru consume TOPIC --group NAME'.");
}

/** Prints one group at a time, because a copy of all groups may not fit in the heap. */
async function printJsonArray(
  monitor: Monitor,
  groups: readonly GroupSummary[],
  io: Io,
): Promise<void> {
  for (const [index, { groupId }] of groups.entries()) {
    const item = JSON.stringify([monitor.group(groupId)], undefined, 2).slice(1, -"\n]".length);
    await io.write(Buffer.from((index === 0 ? "[" : ",") + escapeLines(item)));
  }
  await io.write(Buffer.from("\n]\n"));
}

/** Returns 1 if groups may be missing from the output, or their offsets could not be read. */
function checkComplete(monitor: Monitor, { group, maxGroups }: LagOptions, io: Io): number {
  const groups = group === undefined ? monitor.view().summaries() : [monitor.group(group)!];
  const unreadable = groups.filter(
    ({ groupId, cause }) =>
      cause.kind === "noAnswer" ||
      monitor.group(groupId)!.partitions.some(({ endOffset }) => endOffset === null),
  );
  if (unreadable.length > 0) {
    io.err(`The lag is unknown for: ${namesOf(unreadable)}.`);
    return 1;
  }

  const { groupLimit, notices } = monitor.status;
  const isHeapFull = groupLimit?.isReached === true && maxGroups === undefined;
  const isIncomplete = isHeapFull || notices.some(({ kind }) => kind === "unlisted");
  return group === undefined && isIncomplete ? 1 : 0;
}

function namesOf(groups: readonly GroupSummary[]): string {
  return escapeControls(groups.map(({ groupId }) => groupId).join(", "));
}

/** A late partition without a commit may be further behind than the monitor can establish. */
function isLagUnknown({ committedOffset, lag, health }: PartitionLag): boolean {
  return committedOffset === null ? isTrouble(health) : lag === null;
}

/** Returns 2 if a group exceeds the limit, 1 if any group's lag is unknown, and otherwise 0. */
function checkLimit(
  monitor: Monitor,
  { text, metric, max, groupId }: Limit & { groupId: string | undefined },
  io: Io,
): number {
  const groups = groupId === undefined ? monitor.view().summaries() : [monitor.group(groupId)!];
  const hasAllGroups = groupId !== undefined || incompleteReason(monitor) === undefined;
  const overLimit = groups.filter((group) => group.unread !== 0 && (group[metric] ?? 0) > max);
  const unknown = groups.filter(
    ({ lag, groupId }) => lag === null || monitor.group(groupId)!.partitions.some(isLagUnknown),
  );
  if (overLimit.length > 0) io.err(`Above ${text}: ${namesOf(overLimit)}.`);
  if (unknown.length > 0) io.err(`The lag is unknown for: ${namesOf(unknown)}.`);
  return overLimit.length > 0 ? 2 : unknown.length > 0 || !hasAllGroups ? 1 : 0;
}
