import { topic } from "@naru/client";
import type { Random, Runtime } from "@naru/runtime";
import { SimulatedRandom } from "@naru/runtime/simulated";
import { StreamsBuilder } from "@naru/streams";
import {
  results,
  sourceRecord,
  stringSerdes,
  type Application,
  type SourceRecord,
} from "./application.ts";

const LOOKUP_MS_MAX = 400;
const USER_COUNT = 6;
/** Longer than the transaction timeout plus the interval at which brokers enforce it. */
const LONG_OUTAGE_MS = 21_000;

interface Outage {
  /** Relative to the first call. */
  readonly fromMs: number;
  readonly toMs: number;
  /** Whether calls time out instead of being refused. */
  readonly hangs: boolean;
}

/** Lookups before and after a store, in a database that has one short and one long outage. */
export function lookupOutages(seed: number): Application {
  const outages = outagesOf(new SimulatedRandom(seed).fork("outages"));
  let firstCallMs: number | undefined;

  async function lookUp({ clock, random }: Runtime, value: unknown): Promise<string> {
    const atMs = clock.nowMs() - (firstCallMs ??= clock.nowMs());
    const outage = outages.find(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs);
    await clock.after(outage?.hangs === true ? LONG_OUTAGE_MS : random.integer(LOOKUP_MS_MAX));

    if (outage !== undefined) throw new Error("connection refused");
    return String(value);
  }

  return {
    sourceTopics: ["visits", "searches"],
    repartitionCount: 0,
    builder: (runtime) => builder((value) => lookUp(runtime, value)),
    records: (random, index, nowMs) =>
      ["visits", "visits", "searches"].map((name, at) =>
        sourceRecord(name, random.integer(USER_COUNT), `${index}-${at}`, nowMs),
      ),
    expectedResults,
  };
}

function outagesOf(random: Random): Outage[] {
  let toMs = 0;
  return [0, LONG_OUTAGE_MS].map((shortestMs) => {
    const fromMs = toMs + random.integer(6_000);
    toMs = fromMs + shortestMs + random.integer(6_000);
    return { fromMs, toMs, hangs: random.integer(3) === 0 };
  });
}

function builder(lookUp: (value: unknown) => Promise<string>): StreamsBuilder {
  const topology = new StreamsBuilder();
  const options = { concurrency: 3, timeoutMs: 2_000, retryIf: () => true };

  // No state precedes these calls, so commits do not wait for them.
  topology
    .stream(topic("searches", stringSerdes))
    .map((user, search) => [`search ${search}`, user])
    .mapValuesAsync(lookUp, options)
    .to(results);

  // Each visit is written with its rank, which shows whether the store counted a visit twice.
  const visits = topology.stream(topic("visits", stringSerdes));
  const counts = visits.groupByKey().count({ store: "counts" });
  visits
    .join(counts, (visit, rank) => ({ visit, rank }))
    .map((_user, { visit, rank }) => [`visit ${visit}`, rank])
    .mapValuesAsync(lookUp, options)
    .to(results);
  counts
    .toStream((user) => `count ${user}`)
    .mapValuesAsync(lookUp, options)
    .to(results);
  return topology;
}

function expectedResults(input: readonly SourceRecord[]): Map<string, string> {
  const expected = new Map<string, string>();
  for (const { topic: name, key, value } of input) {
    if (name === "searches") expected.set(`search ${value}`, key);
    else {
      const rank = String(Number(expected.get(`count ${key}`) ?? 0) + 1);
      expected.set(`count ${key}`, rank).set(`visit ${value}`, rank);
    }
  }
  return expected;
}
