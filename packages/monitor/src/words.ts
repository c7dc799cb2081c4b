// Findings in words. The console's page imports this file, so it needs nothing of Node.
import type { Cause, CauseFacts, LagFigures, Notice } from "./findings.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from "./time-units.ts";

export * from "./findings.ts";
export * from "./time-units.ts";

/** The sentences of one language. */
export interface LagWords {
  readonly causes: { readonly [Kind in keyof CauseFacts]: (facts: CauseFacts[Kind]) => string };
  /** What to do first, where there is something to do. */
  readonly firstSteps: Readonly<Partial<Record<keyof CauseFacts, string>>>;
  readonly notices: Readonly<Record<Notice["kind"], (subject: string) => string>>;
  firstLoss(inMs: number): string;
  caughtUp(inMs: number): string;
}

/** `12,480`; below ten with two digits that count, down to thousandths: `0.25`. */
export function countText(count: number): string {
  if (Math.abs(count) < 10) return String(Number(Number(count.toFixed(3)).toPrecision(2)));
  return String(Math.round(count)).replace(/\B(?=(\d{3})+$)/g, ",");
}

const unitsMs = [DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS];

/** The two largest units: `3 h 53 min`. `names` are those of days, hours, minutes and seconds. */
export function durationText(ms: number, names = [" d", " h", " min", " s"]): string {
  const first = unitsMs.findIndex((unitMs) => ms >= unitMs);
  if (first < 0) return `0${names[3]}`;
  const unitMs = unitsMs[first]!;
  const rest = Math.floor((ms % unitMs) / (unitsMs[first + 1] ?? Infinity));
  const whole = `${Math.floor(ms / unitMs)}${names[first]}`;
  return rest === 0 ? whole : `${whole} ${rest}${names[first + 1]}`;
}

/** `1 min 44 s`, `> 10 min` for a lower bound, `-` when it is not known. */
export function waitingText(
  figures: LagFigures,
  duration: (ms: number) => string = durationText,
): string {
  if (figures.waitingMs === null) return "-";
  return `${figures.isWaitingLonger ? "> " : ""}${duration(figures.waitingMs)}`;
}

const CHECK_BROKERS = "Check that all brokers run and can be reached.";

export const english: LagWords = {
  causes: {
    recordsLost: ({ partition, records }) =>
      `Unread records of ${partition} were deleted: the log starts ${countText(records)} after the committed offset.`,
    noMembers: ({ waitingMs }) =>
      `The group has no members and commits nothing; records have waited for ${durationText(waitingMs)}.`,
    otherTopics: ({ topic }) => `The members no longer read ${topic}; its offsets are left over.`,
    openTransaction: ({ partition, offset, owner }) =>
      `An open transaction${owner === null ? "" : ` of ${owner}`} holds up readers of ${partition} at offset ${offset}.`,
    rebalances: ({ count, withinMs }) =>
      `The group has rebalanced ${count} times in ${durationText(withinMs)}.`,
    standsStill: ({ partition, offset, forMs, member, commits }) => {
      const does =
        commits === null
          ? "holds it"
          : commits
            ? "commits that offset again and again"
            : "commits nothing";
      return `${partition} has stood at offset ${offset} for ${durationText(forMs)}; ${member ?? "the group"} ${does}.`;
    },
    hotPartition: ({ partition, percent }) =>
      `${partition} is a hot partition: it gets ${percent} % of its topic's records.`,
    slowMember: ({ member, out, othersOut }) =>
      `Member ${member} is slow: it commits ${countText(out)} records/s a partition, the others ${countText(othersOut)}.`,
    idleMembers: ({ members, partitions }) =>
      `The group has more members (${members}) than partitions (${partitions}), so some have nothing to read.`,
    rates: (rates) =>
      `${countText(rates.in)} records/s arrive, ${countText(rates.out)} are committed.`,
    late: ({ waitingMs }) =>
      `Records have waited for ${durationText(waitingMs)}; the trend needs a second look.`,
    noLeader: ({ partition }) => `${partition} has no leader.`,
    noAnswer: ({ partition }) =>
      `The ${partition === null ? "group's coordinator" : `leader of ${partition}`} does not tell its offsets.`,
    fewInSync: ({ partition, inSync, needed }) =>
      `${partition} has ${inSync} of ${needed} needed replicas in sync, so readers see nothing new.`,
    topicRecreated: ({ topic }) => `Topic ${topic} was deleted and made anew.`,
    beyondEnd: ({ partition }) =>
      `The committed offset lies beyond the end of ${partition}: the topic was made anew, or truncated.`,
    noCommit: () => "The group has committed nothing, so its lag is not known.",
    onlyMarkers: () =>
      "All records are read; the lag is transaction markers, aborted records or compacted offsets.",
    keepsUp: () => "The group keeps up.",
  },
  firstSteps: {
    recordsLost:
      "Raise the topic's retention to stop the loss, then start or speed up the consumers.",
    noMembers: "Start the consumers; their last log lines say why they ended.",
    otherTopics: "Delete the group's offsets of that topic.",
    openTransaction:
      "Look at that producer; 'naru transaction find-hanging' finds a transaction that nobody will end.",
    rebalances:
      "Look for members that crash, or that need longer than max.poll.interval.ms for one poll.",
    standsStill:
      "Read the record at that offset and the member's log: a handler hangs, or fails on it each time.",
    hotPartition: "Look for a key that most records share. More members will not help.",
    slowMember: "Look at that member's machine, or restart the member.",
    idleMembers: "Add partitions, or handle several records at once in each member.",
    rates: "Add members, up to one for each partition, or make the handler faster.",
    noLeader: CHECK_BROKERS,
    noAnswer: CHECK_BROKERS,
    fewInSync: CHECK_BROKERS,
    topicRecreated: "Restart the consumers, and check where they go on reading.",
    beyondEnd: "Stop the consumers and reset the group's offsets, or they skip new records.",
  },
  notices: {
    unlisted: () => "A coordinator does not answer, so groups may be missing.",
    brokerFailed: (why) => `A request of the last look has failed: ${why}`,
    denied: (right) => `The monitor lacks the right ${right}; it shows the rest.`,
    noCommitTimes: (right) =>
      `The monitor lacks the right ${right}, so it cannot tell a group that commits the same offset again from one that commits nothing.`,
    noSqlite: (version) =>
      `No history is kept: Node ${version} has no node:sqlite, expected 22.13 or newer.`,
    historyInMemory: (why) => `History is kept in memory only: ${why}`,
    historyDamaged: (file) =>
      `The history file was damaged and is put aside as ${file}; history begins anew.`,
    historyShared: (file) => `Another monitor writes ${file}; this one only reads it.`,
    historyFailed: (why) => `History cannot be written or read: ${why}`,
  },
  firstLoss: (inMs) =>
    inMs < SECOND_MS
      ? "Retention may delete unread records at any moment."
      : `At this rate the first record is deleted unread in ${durationText(inMs)}.`,
  caughtUp: (inMs) => `At this rate it has caught up in ${durationText(inMs)}.`,
};

/** The cause as a sentence, and the forecast after it where there is one. */
export function reasonText(found: LagFigures & { readonly cause: Cause }, words = english): string {
  const { cause, health, firstLossInMs, caughtUpInMs } = found;
  const why = (words.causes[cause.kind] as (facts: Cause) => string)(cause);
  if (cause.kind === "recordsLost") return why;
  if (firstLossInMs !== null) return `${why} ${words.firstLoss(firstLossInMs)}`;
  return health === "catchingUp" && caughtUpInMs !== null
    ? `${why} ${words.caughtUp(caughtUpInMs)}`
    : why;
}
