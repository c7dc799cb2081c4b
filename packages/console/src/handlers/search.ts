import type { OffsetQuery } from "@naru/client";
import { startPositions, type OffsetRange, type SearchEvent, type ShownRecord } from "../api.ts";
import type { HandlerContext } from "../handler-context.ts";
import { CALL_TIMEOUT } from "../caller.ts";
import { httpError } from "../input.ts";
import { scan, type ScanContext } from "../records/scan.ts";
import { requireLeaders } from "../require-leaders.ts";
import { formatsOf } from "./records.ts";

const PAGE_RECORDS = 50;
const LIVE_POLL_INTERVAL_MS = 500;

/** Streams one page of a topic's records. With `live`, streams new records until disconnect. */
export async function* search(call: HandlerContext): AsyncGenerator<SearchEvent> {
  const { input, caller, signal } = call;
  const from = input.choice("from", startPositions);
  const request = {
    ...formatsOf(input),
    topic: input.text("topic"),
    mode: input.choice("mode", ["text", "cel"]),
    filter: input.text("filter"),
    keeps: from === "newest" || from === "live" ? "last" : "first",
    limit: PAGE_RECORDS,
  } as const;
  const scanContext = {
    request,
    kafka: caller.kafka,
    filterWorkers: await call.filterWorkers(),
    signal,
  };
  scanContext.filterWorkers.check(request);

  const rest = input.list("rest").map((each) => ({
    partition: each.integer("partition"),
    low: each.integer("low"),
    high: each.integer("high"),
  }));
  if (rest.length > 0) return yield* scan(scanContext, rest);

  const { ranges, leaderless } = await rangesOf(call, from);
  if (leaderless.length > 0) yield leaderlessWarning(leaderless);
  yield* from === "live"
    ? follow(call, scanContext, { ranges, leaderless })
    : scan(scanContext, ranges);
}

function leaderlessWarning(partitions: readonly number[]): SearchEvent {
  return {
    warning: `Skipped partitions without a leader: ${partitions.join(", ")}.`,
    isIncomplete: true,
  };
}

interface Ranges {
  readonly ranges: readonly OffsetRange[];
  readonly leaderless: readonly number[];
}

async function rangesOf(
  { input, caller: { admin } }: HandlerContext,
  from: (typeof startPositions)[number],
): Promise<Ranges> {
  const topic = input.text("topic");
  const onlyPartition = input.optionalInteger("partition");
  const at = Math.max(0, input.optionalInteger("at") ?? 0);
  const all = (await admin.describeTopic(topic, CALL_TIMEOUT)).partitions.filter(
    ({ partition }) => partition === (onlyPartition ?? partition),
  );
  if (all.length === 0) throw httpError(404, `Topic ${topic} has no partition ${onlyPartition}.`);
  const withLeader = all.filter(({ leader }) => leader !== undefined);
  if (withLeader.length === 0 && from !== "live") requireLeaders(topic, all);

  const offsetsAt = (spec: OffsetQuery["spec"]): ReturnType<typeof admin.listOffsets> =>
    admin.listOffsets(
      withLeader.map(({ partition }) => ({ topic, partition, spec })),
      CALL_TIMEOUT,
    );
  const lows = await offsetsAt(from === "time" ? { timestamp: at } : "earliest");

  const ranges = (await offsetsAt("latest")).map(({ partition, offset: high }, index) => {
    const { offset } = lows[index]!;
    return {
      partition,
      high,
      low: offset < 0 ? high : Math.min(high, Math.max(offset, from === "offset" ? at : 0)),
    };
  });

  return {
    ranges,
    leaderless: all.filter(({ leader }) => leader === undefined).map(({ partition }) => partition),
  };
}

/** Polls twice a second, and yields the newest page of records since the previous poll. */
async function* follow(
  call: HandlerContext,
  scanContext: ScanContext,
  initial: Ranges,
): AsyncGenerator<SearchEvent> {
  const ends = new Map(initial.ranges.map(({ partition, high }) => [partition, high]));
  // The old records of a partition that comes online are not new.
  for (const partition of initial.leaderless) ends.set(partition, Infinity);
  let total = 0;

  for (;;) {
    yield { progress: { done: total, total } };
    await call.monitor.clock.after(LIVE_POLL_INTERVAL_MS, call.signal);
    const current = await rangesOf(call, "live");
    if (current.leaderless.length > 0) yield leaderlessWarning(current.leaderless);
    const ranges = current.ranges.map((range) => ({
      ...range,
      low: Math.min(range.high, ends.get(range.partition) ?? range.low),
    }));
    for (const { partition, low, high } of ranges) {
      ends.set(partition, high);
      total += high - low;
    }

    const records: ShownRecord[] = [];
    for await (const { records: found = [], warning, rest = [] } of scan(scanContext, ranges)) {
      records.push(...found);
      if (warning !== undefined) yield { warning };
      if (rest.length > 0)
        yield {
          warning: "Records are arriving faster than they can be displayed, so some are skipped.",
        };
    }
    yield { records };
  }
}
