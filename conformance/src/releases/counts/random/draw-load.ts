import type { Random } from "@naru/runtime";
import { SimulatedRandom } from "@naru/runtime/simulated";
import type { Load, LoadOptions, TopicLoad } from "../loads/load.ts";
import { utilizationOf } from "../loads/utilization.ts";

const KIB = 2 ** 10;
const MIB = 2 ** 20;

type Kind = Pick<LoadOptions, "ordering" | "batch" | "transactional">;
type Faults = Omit<
  Load,
  "topics" | "valueBytes" | "inputMs" | "sendIntervalMs" | "handler" | "options"
>;

/** Returns the random load with this number. It is the same in every process. */
export function drawLoad(number: number): Load {
  const draw = new Draw(new SimulatedRandom(`load ${number}`));
  const kind = drawKind(draw);
  const topics = drawTopics(draw, kind);
  const faults = drawFaults(draw);

  const load = {
    topics,
    valueBytes: draw.between(50, 1_000),
    inputMs: draw.oneOf([40_000, 60_000]),
    // Each partition of a send costs CPU time in the broker.
    sendIntervalMs: Math.max(draw.between(20, 300), 2 * topics[0]!.partitionCount),
    handler: { callMs: draw.between(10, 300), recordMs: 0 },
    options: drawOptions(draw, kind, faults),
    ...faults,
  };
  return { ...load, handler: drawHandler(draw, load) };
}

function drawKind(draw: Draw): Kind {
  const batch = { maxRecords: draw.between(50, 1_000), maxWaitMs: draw.between(50, 2_000) };

  // Key order has the most scheduling decisions, so it gets over half of the loads.
  return draw.weighted<Kind>([
    [2, { ordering: "partition" }],
    [4, { ordering: "key" }],
    [1, { ordering: "none" }],
    [3, { ordering: "partition", batch: true }],
    [7, { ordering: "key", batch: true }],
    [1, { ordering: "partition", batch }],
    [1, { ordering: "key", batch }],
    [1, { ordering: "partition", batch: true, transactional: true }],
  ]);
}

function drawTopics(draw: Draw, { batch, transactional }: Kind): TopicLoad[] {
  const rateMax = batch && !transactional ? 600 : 200;
  const drawTopic = (recordsPerSecond: number): TopicLoad => ({
    partitionCount: draw.oneOf([1, 3, 6, 12, 24, 48, 96]),
    keyCount: draw.between(100, 100_000),
    ...(draw.chance(0.2) && { isSkewed: true }),
    recordsPerSecond,
  });

  const rate = draw.between(rateMax / 6, rateMax);
  const busy = {
    ...drawTopic(rate),
    ...(draw.chance(0.35) && { backlog: rate * draw.between(3, 30) }),
  };
  return draw.chance(0.3) ? [busy, drawTopic(draw.between(2, rate / 2))] : [busy];
}

function drawFaults(draw: Draw): Faults {
  const atMs = (): number => draw.between(2_000, 15_000);

  return {
    ...(draw.chance(0.3) && { takeover: { atMs: atMs(), pausedMs: draw.between(2_000, 20_000) } }),
    ...(draw.chance(0.1) && { scaleOut: { atMs: atMs() } }),
    ...(draw.chance(0.35) && { outage: { atMs: atMs(), durationMs: draw.between(4_000, 25_000) } }),
    ...(draw.chance(0.15) && { slowCall: { atMs: atMs(), durationMs: draw.between(6e3, 12e3) } }),
    ...(draw.chance(0.1) && { flakyFraction: draw.between(5, 200) / 1_000 }),
    ...(draw.chance(0.15) && { badFraction: draw.between(5, 200) / 10_000 }),
    ...(draw.chance(0.12) && {
      hotKey: { backlog: draw.between(500, 5_000), isFailing: draw.chance(0.3) },
    }),
  };
}

function drawOptions(draw: Draw, kind: Kind, faults: Faults): LoadOptions {
  const mayIsolate = kind.ordering === "key";

  return {
    ...kind,
    concurrency: draw.oneOf(kind.batch ? [1, 2, 4, 4, 8, 16] : [1, 4, 16, 64]),
    // The loads are small, so a small buffer stands in for a large backlog.
    ...(draw.chance(0.6) && { maxBufferedBytes: draw.between(256, 4 * KIB) * KIB }),
    ...(draw.chance(0.1) && { maxBufferedBytes: 64 * MIB }),
    ...(draw.chance(0.2) && { consumer: { maxPollRecords: draw.between(50, 2_000) } }),
    ...(faults.slowCall && { handlerTimeoutMs: 5_000 }),
    ...(mayIsolate && draw.chance(faults.hotKey ? 0.6 : 0.03) && { isolateHotKeys: true }),
    ...drawRetries(draw, faults),
  };
}

function drawRetries(draw: Draw, { badFraction, hotKey }: Faults): Partial<LoadOptions> {
  const attempts = draw.between(2, 5);
  const backoff = { delay: draw.between(500, 10_000) };
  // Without a limit, bad records block their keys on every release. A failing key is meant to.
  const unlimitedWeight = badFraction === undefined ? 1 : 0;
  const limitedWeight = hotKey?.isFailing && badFraction === undefined ? 0 : 1;

  return draw.weighted<Partial<LoadOptions>>([
    [12 * unlimitedWeight, {}],
    [4 * unlimitedWeight, { retry: { backoff } }],
    [2 * limitedWeight, { retry: { attempts } }],
    [2 * limitedWeight, { retry: { attempts, backoff } }],
    [limitedWeight, { retryableTopic: { attempts, backoff } }],
    [limitedWeight / 2, { retry: { attempts }, deadLetterTopic: true }],
  ]);
}

/** Returns handler durations with which the load needs a random part of the capacity. */
function drawHandler(draw: Draw, load: Load): Load["handler"] {
  const target = draw.between(10, 95) / 100;
  const { callMs } = load.handler;
  const callUtilization = utilizationOf(load);

  if (callUtilization > target || (!load.options.batch && draw.chance(0.5))) {
    return { callMs: rounded(Math.min(1_000, (callMs * target) / callUtilization)), recordMs: 0 };
  }
  // The duration of many batch calls hardly depends on their size.
  if (!load.options.batch || draw.chance(0.5)) return load.handler;

  const perRecordMs = utilizationOf({ ...load, handler: { callMs: 0, recordMs: 1 } });
  // Even a full batch must finish well within the timeout.
  return { callMs, recordMs: rounded(Math.min(2, (target - callUtilization) / perRecordMs)) };
}

function rounded(value: number): number {
  return Number(value.toPrecision(2));
}

class Draw {
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  chance(probability: number): boolean {
    return this.#random.next() < probability;
  }

  /** Returns an integer with two significant digits. Each order of magnitude is equally likely. */
  between(min: number, max: number): number {
    return Math.round(rounded(min * (max / min) ** this.#random.next()));
  }

  oneOf<Value>(values: readonly Value[]): Value {
    return values[this.#random.integer(values.length)]!;
  }

  weighted<Value>(choices: readonly [weight: number, value: Value][]): Value {
    let rest = this.#random.next() * choices.reduce((sum, [weight]) => sum + weight, 0);
    return choices.find(([weight]) => (rest -= weight) < 0)![1];
  }
}
