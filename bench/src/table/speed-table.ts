import * as path from "node:path";
import { apacheKafka } from "../brokers/apache-kafka.ts";
import { limit } from "../brokers/limit.ts";
import { bundle, naru } from "../brokers/naru.ts";
import { peerClientVersions } from "../load/clients/versions.ts";
import type { Report } from "../measure/report.ts";
import { short } from "../measure/spread.ts";
import { Testbed } from "./testbed.ts";
import { BEFORE, Figure, KAFKA, OURS, OURS_AGAIN } from "./figure.ts";
import type { Measured } from "./load.ts";
import { clientRows } from "./parts/client.ts";
import { commitRows } from "./parts/commits.ts";
import { durableRows } from "./parts/durable.ts";
import { fetchRows } from "./parts/fetch.ts";
import { growthRows } from "./parts/growth.ts";
import { latencyRows } from "./parts/latency.ts";
import { produceRows, smallRequestRows } from "./parts/produce.ts";
import { startRows } from "./parts/start.ts";
import { cellsOf, head, type Row, verdictOf } from "./row.ts";
import type { Setting } from "./setting.ts";
import { warmUp } from "./warm-up.ts";

/** The parts that share a set of running brokers. The "start" part runs before them. */
const loadedParts: Readonly<
  Record<string, (testbed: Testbed, setting: Setting) => AsyncIterable<Row>>
> = {
  commits: commitRows,
  produce: produceRows,
  small: smallRequestRows,
  durable: durableRows,
  fetch: fetchRows,
  latency: latencyRows,
  client: clientRows,
  growth: growthRows,
};
export const partNames = ["start", ...Object.keys(loadedParts)];

const LEGEND = `
The Naru column combines two identical brokers. The ratio is Naru's value divided by the peer's, or
"same" if they differ by less than those two brokers do. "noisy": the two differ by more than 20%.
"load-bound": the load generator used a whole core. Unless its row says otherwise, a raw load
produces on 4 connections with 5 requests in flight, and fetches on 2 or commits on 20 with one.`;

export interface TableOptions {
  readonly isQuick: boolean;
  /** Overrides the default number of rounds. */
  readonly rounds: number | undefined;
  readonly parts: readonly string[];
  readonly hasKafka: boolean;
}

/** Runs every broker and client measurement that has a target, and reports them in one table. */
export async function speedTable(report: Report, options: TableOptions): Promise<void> {
  const setting = await settingOf(report, options);
  const rows = options.parts.includes("start") ? await startRows(setting) : [];
  const parts = Object.entries(loadedParts).filter(([name]) => options.parts.includes(name));
  let loads: readonly Measured[] = [];
  if (parts.length > 0) {
    setting.progress("warming up");
    await using testbed = await Testbed.start(setting);
    for (const name of testbed.brokers.keys()) await warmUp(report, testbed, name);
    for (const [, part] of parts) for await (const row of part(testbed, setting)) rows.push(row);
    loads = testbed.measured;
  }
  if (loads.length > 0) rows.push(...worstRows(loads));
  report.line(`${LEGEND}\n`);
  const width = setting.before === undefined ? head.indexOf("before") : head.length;
  report.table([head, ...rows.map(cellsOf)].map((cells) => cells.slice(0, width)));
  recordRows(report, rows);
  const count = (verdict: string): number =>
    rows.filter((row) => verdictOf(row) === verdict).length;
  report.line(`\n${count("met")} targets are met, ${count("MISSED")} missed.\n`);
  if (loads.length > 0) report.table(loadTable(loads));
}

/** Records the rows' figures, except those that measure the load generator and not the broker. */
function recordRows(report: Report, rows: readonly Row[]): void {
  for (const { label, figure, isLoadBound } of rows) {
    // An indented row is identified only by the row above it.
    if (isLoadBound === true || label.startsWith(" ")) continue;
    for (const name of figure.contestants) report.record(label, name, figure.of(name));
  }
}

async function settingOf(report: Report, options: TableOptions): Promise<Setting> {
  const { isQuick, rounds } = options;
  const beside = process.env["NARU_BENCH_BESIDE"];
  const before = beside === undefined ? undefined : path.resolve(beside);
  const contestants = new Map([OURS, OURS_AGAIN].map((name) => [name, naru(name)]));
  if (before !== undefined) contestants.set(BEFORE, naru(BEFORE, {}, before));
  for (const checkout of [undefined, before]) bundle(checkout);
  const missing = options.hasKafka ? await apacheKafka.missing() : "--without-kafka is set.";
  if (missing === undefined) contestants.set(KAFKA, apacheKafka);
  else
    report.line(
      `The column of Kafka, and the rows of its tools and Java's client, are MISSING: ${missing}`,
    );
  for (const [name, { version }] of contestants) if (name !== OURS_AGAIN) report.line(version);
  report.line(limit.version);
  report.line(`clients: ${peerClientVersions}`);
  const startMs = performance.now();
  return {
    contestants,
    before,
    rounds: rounds ?? (isQuick ? 2 : 5),
    longRounds: rounds ?? (isQuick ? 1 : 5),
    sizesOf: (all) => (isQuick ? [all[0]!, all.at(-1)!] : all),
    progress: (description) =>
      console.error(`${Math.round((performance.now() - startMs) / 1_000)} s: ${description}`),
  };
}

/**
 * Returns rows for the highest memory use and the longest event-loop iteration across all loads.
 */
function worstRows(loads: readonly Measured[]): Row[] {
  return (
    [
      ["highest memory after a load, MB", "memoryMb", 200],
      ["longest event-loop iteration, ms", "longestIterationMs", 5],
    ] as const
  ).map(([label, key, atMost]) => {
    const figures = loads.map((load) => load[key]);
    const figure = Figure.highest(figures, [OURS, OURS_AGAIN, BEFORE, KAFKA]);
    return { label, figure, aim: { atMost, isAbsolute: true } };
  });
}

function loadTable(loads: readonly Measured[]): string[][] {
  return [
    ["Naru under each load", "its cores", "the load's cores", "MB after", "longest iteration, ms"],
    ...loads.map(({ name, brokerCores, loadCores, memoryMb, longestIterationMs }) => [
      name,
      ...[brokerCores, loadCores, memoryMb, longestIterationMs].map(({ ours }) =>
        short(ours.median),
      ),
    ]),
  ];
}
