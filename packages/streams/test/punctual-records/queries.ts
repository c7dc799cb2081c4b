// Topologies with windows and joins, each with a plain computation of its results.
import type { SeededRandom } from "@naru/harness/seeded-random";
import { serdes, topic } from "@naru/client";
import { StreamsBuilder, type KStream, type Windows } from "@naru/streams";
import { output, text } from "../test-cluster.ts";

export interface Event {
  readonly side: "left" | "right";
  readonly key: string;
  readonly id: number;
  readonly timestamp: number;
}

/** A result that must be emitted once stream time has passed `dueMs`. */
export interface Result {
  readonly key: string;
  readonly value: string;
  readonly dueMs: number;
}

export interface Query {
  readonly builder: StreamsBuilder;
  /** Whether each result is emitted once. Otherwise the last update of its key counts. */
  readonly isFinal: boolean;
  expected(events: readonly Event[]): Result[];
}

export const GRACE_MS = 3_000;
const SPAN_MS = 10_000;
const WITHIN = { beforeMs: 4_000, afterMs: 7_000, graceMs: GRACE_MS };
const tumbling = { sizeMs: SPAN_MS, graceMs: GRACE_MS };
const windowKinds = {
  tumbling,
  hopping: { ...tumbling, advanceMs: 4_000 },
  sliding: { differenceMs: SPAN_MS, graceMs: GRACE_MS },
  session: { inactivityGapMs: 2_000, graceMs: GRACE_MS },
};
const joinKinds = ["join", "leftJoin", "outerJoin"] as const;
type JoinKind = (typeof joinKinds)[number];
type Item = Pick<Event, "key" | "id" | "timestamp">;
type Ids = KStream<string, string>;

/** `source` returns the events of one side as a stream of IDs, keyed by the events' keys. */
type Define = (
  source: (side: Event["side"]) => Ids,
  random: SeededRandom,
) => Omit<Query, "builder">;

export const queries: Record<string, Define> = {
  ...Object.fromEntries(
    Object.entries(windowKinds).flatMap(([name, windows]) =>
      [false, true].map((isFinal): [string, Define] => [
        `${name} windows${isFinal ? " with suppress" : ""}`,
        (source) => {
          sumsOf(source("left"), windows, isFinal).to(output);
          return { isFinal, expected: (events) => plainSums(sideOf(events, "left"), windows) };
        },
      ]),
    ),
  ),
  ...Object.fromEntries(
    joinKinds.map((kind): [string, Define] => [
      kind,
      (source) => {
        joined(source, kind).to(output);
        return { isFinal: true, expected: (events) => plainJoin(events, kind) };
      },
    ]),
  ),
  "windows over a left join"(source, random) {
    const lefts = joined(source, "leftJoin").mapValues((pair) => pair.split(" ")[0]!);
    sumsOf(random.chance(0.5) ? lefts.repartition() : lefts, tumbling, true).to(output);
    return {
      isFinal: true,
      expected: (events) =>
        plainSums(
          plainJoin(events, "leftJoin").map((each) => ({ ...each, id: parseInt(each.value) })),
          tumbling,
        ),
    };
  },
  "windows over final results"(source) {
    const total = { sizeMs: 3 * SPAN_MS, graceMs: 0 };
    const sums = sumsOf(source("left"), tumbling, true).selectKey(() => "all");
    sumsOf(sums, total, true).to(output);
    return {
      isFinal: true,
      expected: (events) =>
        plainSums(
          sideOf(events, "left").map((each) => ({ ...each, key: "all" })),
          total,
        ),
    };
  },
};

/** An event's record has the value "key id". With `isKeyed`, it also has the event's key. */
export function buildQuery(name: string, random: SeededRandom, isKeyed: boolean): Query {
  const builder = new StreamsBuilder();
  const source = (side: Event["side"]): Ids => {
    const records = builder.stream(topic(side, text)) as Ids;
    const keyed = isKeyed ? records : records.selectKey((_key, value) => value.split(" ")[0]!);
    return keyed.mapValues((value) => value.split(" ")[1]!, { value: serdes.string });
  };
  return { builder, ...queries[name]!(source, random) };
}

function sumsOf(ids: Ids, windows: Windows, isFinal: boolean): Ids {
  const sums = ids
    .groupByKey()
    .windowedBy(windows as typeof tumbling)
    .reduce((sum, id) => String(Number(sum) + Number(id)));
  return (isFinal ? sums.suppress({ until: "windowCloses" }) : sums).toStream(
    ({ key, window }) => `${key} ${window.start} ${window.end}`,
  ) as Ids;
}

function joined(source: Parameters<Define>[0], kind: JoinKind): Ids {
  const [left, right] = [source("left"), source("right")];
  return left[kind as "outerJoin"](right, (a, b) => `${a} ${b}`, WITHIN) as Ids;
}

function sideOf(events: readonly Event[], side: Event["side"]): Event[] {
  return events.filter((event) => event.side === side);
}

function plainSums(all: readonly Item[], windows: Windows): Result[] {
  const results = new Map<string, Result>();
  for (const [key, items] of Map.groupBy(all, (item) => item.key)) {
    const times = items.map(({ timestamp }) => timestamp).sort((a, b) => a - b);
    for (const { start, end, last } of plainWindows(times, windows)) {
      const inside = items.filter(({ timestamp }) => start <= timestamp && timestamp <= last);
      if (inside.length === 0) continue;

      const name = `${key} ${start} ${end}`;
      const value = String(inside.reduce((sum, { id }) => sum + id, 0));
      const gapMs = "inactivityGapMs" in windows ? windows.inactivityGapMs : 0;
      results.set(name, { key: name, value, dueMs: end + gapMs + windows.graceMs });
    }
  }
  return [...results.values()];
}

/** Returns each window that may contain one of the sorted times, with its last millisecond. */
function plainWindows(times: readonly number[], windows: Windows) {
  if ("inactivityGapMs" in windows) {
    const isApart = (at: number): boolean =>
      !(times[at]! - times[at - 1]! <= windows.inactivityGapMs);
    const ends = times.filter((_, at) => isApart(at + 1));
    return times
      .filter((_, at) => isApart(at))
      .map((start, at) => ({ start, end: ends[at]!, last: ends[at]! }));
  }
  if ("differenceMs" in windows) {
    const { differenceMs } = windows;
    return times
      .flatMap((time) => [time - differenceMs, time + 1])
      .map((start) => ({ start, end: start + differenceMs, last: start + differenceMs }));
  }

  const { sizeMs, advanceMs = sizeMs } = windows;
  return times
    .flatMap((time) => [0, 1, 2].map((back) => (Math.floor(time / advanceMs) - back) * advanceMs))
    .map((start) => ({ start, end: start + sizeMs, last: start + sizeMs - 1 }));
}

function plainJoin(events: readonly Event[], kind: JoinKind): (Result & { timestamp: number })[] {
  const [lefts, rights] = [sideOf(events, "left"), sideOf(events, "right")];
  const matches = (a: Event, b: Event): boolean =>
    a.key === b.key &&
    a.timestamp - WITHIN.beforeMs <= b.timestamp &&
    b.timestamp <= a.timestamp + WITHIN.afterMs;
  const resultOf = (a: Event | null, b: Event | null) => {
    const timestamp = Math.max(a?.timestamp ?? 0, b?.timestamp ?? 0);
    const dueMs = a !== null && b !== null ? 0 : timestamp + WITHIN.afterMs + GRACE_MS;
    return { key: (a ?? b)!.key, value: `${a?.id ?? null} ${b?.id ?? null}`, timestamp, dueMs };
  };

  return [
    ...lefts.flatMap((a) => rights.filter((b) => matches(a, b)).map((b) => resultOf(a, b))),
    ...lefts
      .filter((a) => kind !== "join" && !rights.some((b) => matches(a, b)))
      .map((a) => resultOf(a, null)),
    ...rights
      .filter((b) => kind === "outerJoin" && !lefts.some((a) => matches(a, b)))
      .map((b) => resultOf(null, b)),
  ];
}
