import { formatNumber } from "../measure/spread.ts";
import { compare, type Comparison } from "./comparison.ts";
import { comparisonText, markdownTable } from "./page.ts";
import { cellsOf, type Results } from "./results.ts";
import {
  broker,
  clients,
  consumerTest,
  keyed,
  type Section,
  serviceConsuming,
  serviceSending,
  startup,
} from "./sections.ts";

const TABLE = /(?<=^## Performance\n\n)(?:\|.*\n)+/m;
const START_TIME = /starts in [\d,]+ ms/;

/** Each row's label in the README, its section, and the start of its label there. */
const ROWS: readonly (readonly [string, Section, string])[] = [
  ["Sending a JSON event, CPU µs", serviceSending, "uncompressed, CPU"],
  ["Consuming a JSON event, CPU µs", serviceConsuming, "uncompressed, CPU"],
  ["Consuming 100 B records, records/s", clients, "Consume, records/s"],
  ["Broker start to first record, ms", startup, "First start"],
  ["Idle broker, MB", startup, "Idle memory"],
  ["A process's first consumer test, beside a running Kafka, ms", consumerTest, "First test"],
  ["Each later test, ms", consumerTest, "Each later test"],
  [
    "MB produced per broker CPU-second, `acks=1`",
    broker,
    "Produce 100 B records, `acks=1`, MB per",
  ],
  ["`acks=all` on 50 partitions, where only Naru syncs to disk, records/s", keyed, "50 partitions"],
];

/** Replaces the README's figures with those of the results page. */
export function withFigures(readme: string, results: Results): string {
  for (const pattern of [TABLE, START_TIME])
    if (!pattern.test(readme)) throw new Error(`The README has no match for ${pattern}.`);

  const [startMs] = figuresOf(results, startup, "First start").medians;
  return readme
    .replace(TABLE, `${tableOf(results)}\n`)
    .replace(START_TIME, `starts in ${startMs} ms`);
}

function tableOf(results: Results): string {
  const rows = ROWS.map(([label, section, rowLabel]) => {
    const { medians, comparison } = figuresOf(results, section, rowLabel);
    const { summary, column } = comparison.peer;
    const peer = `${formatNumber(summary[0])} (${column.heading})`;
    return [label, medians[0]!, peer, comparisonText(comparison)];
  });

  const [cores] = results.machine.split(" (");
  return markdownTable([[`Medians on ${cores}`, "Naru", "Best peer", "Naru is"], ...rows]);
}

function figuresOf(
  results: Results,
  section: Section,
  labelStart: string,
): { medians: string[]; comparison: Comparison } {
  const row = section.rows.find(({ label }) => label.startsWith(labelStart))!;
  const medians = cellsOf(results, section, row).map(({ summary }) => formatNumber(summary[0]));
  return { medians, comparison: compare(results, section, row) };
}
