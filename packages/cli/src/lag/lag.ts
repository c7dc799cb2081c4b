import { clusterBehind } from "@naru/client/tools";
import { nearestKey } from "@naru/config";
import { startMonitor, type GroupLag, type Monitor } from "@naru/monitor";
import { english } from "@naru/monitor/words";
import { escapeControls, silentLogger, waitAtMost } from "@naru/runtime";
import { printText, type Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import { lagDeclaration, type LagOptions } from "./lag-options.ts";
import { groupHead, groupsTable, partitionsTable } from "./lag-tables.ts";
import { liveLag } from "./live-lag.ts";
import { MonitorFlags } from "./monitor-flags.ts";

const CONNECT_MS_MAX = 10_000;
const CONNECT_AGAIN_MS = 500;

interface Limit {
  readonly text: string;
  readonly figure: "unread" | "waitingMs";
  readonly most: number;
}

/** `lag [group]`: 0; 1 without a broker or the group; with --fail-above as `judge` says. */
export function lag(options: LagOptions, services: Services, io: Io): Promise<number> {
  const flags = new MonitorFlags(lagDeclaration, options.strayWords);
  const limit = options.failAbove === undefined ? undefined : limitOf(options.failAbove, flags);
  const settings = flags.checked({
    ...flags.polling(options),
    history: false,
    certainAboveMs: limit?.figure === "waitingMs" ? limit.most : undefined,
  });
  return withKafka(services, options, async (kafka) => {
    const deadlineMs = kafka.runtime.clock.monotonicMs() + CONNECT_MS_MAX;
    // Notices and failures are shown with the table, and not in the middle of it.
    await using monitor = await startMonitor(kafka, { ...settings, logger: silentLogger });
    await untilUp(monitor, deadlineMs, services.stop);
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
    const groups = groupsOf(monitor, options);
    if (options.group !== undefined && groups.length === 0)
      return noSuchGroup(options.group, monitor, io);
    if (io.isPrompted && !options.once && !options.json && limit === undefined) {
      await liveLag(monitor, options.group, services.stop);
      return 0;
    }
    for (const { kind, subject } of monitor.status.notices)
      io.err(escapeControls(english.notices[kind](subject)));
    print(groups, options, io);
    const areAll = options.group !== undefined || whyIncomplete(monitor) === undefined;
    return limit === undefined ? 0 : judge(groups, { ...limit, areAll }, io);
  });
}

function groupsOf(monitor: Monitor, { group }: LagOptions): GroupLag[] {
  return group === undefined ? monitor.groups() : [monitor.group(group) ?? []].flat();
}

function limitOf(text: string, flags: MonitorFlags): Limit {
  if (/^\d+$/.test(text)) return { text: `${text} records`, figure: "unread", most: Number(text) };
  return {
    text,
    figure: "waitingMs",
    most:
      flags.duration("--fail-above", text, "a duration such as 30s, or a number of records") ?? 0,
  };
}

/** Returns the reason why some groups may be missing. */
function whyIncomplete({ status }: Monitor): string | undefined {
  const notice = status.notices.find(
    ({ kind }) => kind === "unlisted" || kind === "groupLimitReached",
  );
  return notice && english.notices[notice.kind](notice.subject);
}

/** A broker that has just been started gets time to listen. */
async function untilUp(monitor: Monitor, deadlineMs: number, stop: AbortSignal): Promise<void> {
  const { clock } = monitor;
  while (!monitor.status.isUp && !stop.aborted && clock.monotonicMs() < deadlineMs) {
    await clock.after(CONNECT_AGAIN_MS);
    await waitAtMost(clock, Math.max(0, deadlineMs - clock.monotonicMs()), monitor.refresh());
  }
}

function noSuchGroup(groupId: string, monitor: Monitor, io: Io): number {
  const nearest = nearestKey(
    groupId,
    monitor
      .view()
      .summaries()
      .map((group) => group.groupId),
  );
  const next =
    nearest === undefined
      ? "Run 'naru lag' to list the groups that you are authorized to describe."
      : `Did you mean '${nearest}'?`;
  io.err(
    escapeControls(`Consumer group '${groupId}' was not found. ${whyIncomplete(monitor) ?? next}`),
  );
  return 1;
}

function print(groups: readonly GroupLag[], { group, json }: LagOptions, io: Io): void {
  const one = group === undefined ? undefined : groups[0];
  if (json && one === undefined && groups.length > 0) printJsonArray(groups, io);
  else if (json) printText(io, JSON.stringify(one ?? groups, undefined, 2));
  else if (one !== undefined)
    printText(io, [...groupHead(one), ...partitionsTable(one.partitions)].join("\n"));
  else if (groups.length > 0) printText(io, groupsTable(groups).join("\n"));
  else io.err("No consumer groups found. Create one with 'naru consume TOPIC --group NAME'.");
}

/** Prints one group at a time, because the whole text may not fit in the heap. */
function printJsonArray(groups: readonly GroupLag[], io: Io): void {
  io.out("[");
  for (const [index, group] of groups.entries()) {
    const indented = JSON.stringify([group], undefined, 2).slice("[\n".length, -"\n]".length);
    printText(io, index < groups.length - 1 ? `${indented},` : indented);
  }
  io.out("]");
}

/** 2 when a group is above the limit; else 1 when one might be. */
function judge(
  groups: readonly GroupLag[],
  { text, figure, most, areAll }: Limit & { areAll: boolean },
  io: Io,
): number {
  const names = (some: readonly GroupLag[]): string =>
    escapeControls(some.map(({ groupId }) => groupId).join(", "));
  const above = groups.filter((group) => group.unread !== 0 && (group[figure] ?? 0) > most);
  const unknown = groups.filter(
    ({ lag, partitions }) =>
      lag === null || partitions.some((each) => each.committedOffset !== null && each.lag === null),
  );
  if (above.length > 0) io.err(`Above ${text}: ${names(above)}.`);
  if (unknown.length > 0) io.err(`The lag is unknown for: ${names(unknown)}.`);
  return above.length > 0 ? 2 : unknown.length > 0 || !areAll ? 1 : 0;
}
