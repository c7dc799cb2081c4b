import * as path from "node:path";
import { apacheKafka } from "../brokers/apache-kafka.ts";
import { upperBoundServer } from "../brokers/limit.ts";
import { bundle, naru } from "../brokers/naru.ts";
import { peerClientVersions } from "../load/clients/versions.ts";
import type { Report } from "../measure/report.ts";
import { formatNumber } from "../measure/spread.ts";
import { Testbed } from "./testbed.ts";
import { BASELINE, Figure, KAFKA, NARU, NARU_CONTROL } from "./figure.ts";
import type { LoadMeasurements } from "./load.ts";
import { clientRows } from "./parts/client.ts";
import { commitRows } from "./parts/commits.ts";
import { durableRows } from "./parts/durable.ts";
import { fetchRows } from "./parts/fetch.ts";
import { growthRows } from "./parts/growth.ts";
import { latencyRows } from "./parts/latency.ts";
import { produceRows, smallRequestRows } from "./parts/produce.ts";
import { startRows } from "./parts/start.ts";
import { cellsOf, headerRow, type Row, verdictOf } from "./row.ts";
import type { TableConfig } from "./table-config.ts";
import { warmUp } from "./warm-up.ts";

/** The parts that share a set of running brokers. The "start" part runs before them. */
const testbedParts: Readonly<
  Record<string, (testbed: Testbed, setting: TableConfig) => AsyncIterable<Row>>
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
export const partNames = ["start", ...Object.keys(testbedParts)];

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
  const setting = await tableConfigOf(report, options);
  const rows = options.parts.includes("start") ? await startRows(setting) : [];
  const parts = Object.entries(testbedParts).filter(([name]) => options.parts.includes(name));
  let loads: readonly LoadMeasurements[] = [];
  if (parts.length > 0) {
    setting.progress("warming up");
    await using testbed = await Testbed.start(setting);
    for (const name of testbed.brokers.keys()) await warmUp(report, testbed, name);
    for (const [, part] of parts) for await (const row of part(testbed, setting)) rows.push(row);
    loads = testbed.measured;
  }
  if (loads.length > 0) rows.push(...worstRows(loads));
  report.line(`${LEGEND}\n`);
  const width =
    setting.baselineCheckout === undefined ? headerRow.indexOf("before") : headerRow.length;
  report.table([headerRow, ...rows.map(cellsOf)].map((cells) => cells.slice(0, width)));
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

async function tableConfigOf(report: Report, options: TableOptions): Promise<TableConfig> {
  const { isQuick, rounds } = options;
  const baselinePath = process.env["NARU_BENCH_BESIDE"];
  const baselineCheckout = baselinePath === undefined ? undefined : path.resolve(baselinePath);
  const contestants = new Map([NARU, NARU_CONTROL].map((name) => [name, naru(name)]));
  if (baselineCheckout !== undefined)
    contestants.set(BASELINE, naru(BASELINE, {}, baselineCheckout));
  for (const checkout of [undefined, baselineCheckout]) bundle(checkout);
  const missing = options.hasKafka
    ? await apacheKafka.unavailableReason()
    : "--without-kafka is set.";
  if (missing === undefined) contestants.set(KAFKA, apacheKafka);
  else
    report.line(
      `The column of Kafka, and the rows of its tools and Java's client, are MISSING: ${missing}`,
    );
  for (const [name, { version }] of contestants) if (name !== NARU_CONTROL) report.line(version);
  report.line(upperBoundServer.version);
  report.line(`clients: ${peerClientVersions}`);
  const startMs = performance.now();
  return {
    contestants,
    baselineCheckout,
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
function worstRows(loads: readonly LoadMeasurements[]): Row[] {
  return (
    [
      ["highest memory after a load, MB", "memoryMb", 200],
      ["longest event-loop iteration, ms", "longestIterationMs", 5],
    ] as const
  ).map(([label, key, atMost]) => {
    const figures = loads.map((load) => load[key]);
    const figure = Figure.highest(figures, [NARU, NARU_CONTROL, BASELINE, KAFKA]);
    return { label, figure, goal: { atMost, isAbsolute: true } };
  });
}

function loadTable(loads: readonly LoadMeasurements[]): string[][] {
  return [
    ["Naru under each load", "its cores", "the load's cores", "MB after", "longest iteration, ms"],
    ...loads.map(({ name, brokerCores, loadCores, memoryMb, longestIterationMs }) => [
      name,
      ...[brokerCores, loadCores, memoryMb, longestIterationMs].map(({ naru: ours }) =>
        formatNumber(ours.median),
      ),
    ]),
  ];
}
