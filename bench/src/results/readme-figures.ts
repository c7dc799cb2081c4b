import { formatNumber } from "../measure/spread.ts";
import { compare } from "./comparison.ts";
import { comparisonText, markdownTable } from "./page.ts";
import { type Cell, cellsOf, type Results } from "./results.ts";
import {
  broker,
  clients,
  consumerTest,
  keyed,
  parallel,
  type Row,
  type Section,
  serviceConsuming,
  serviceSending,
  startup,
} from "./sections.ts";

const HEADLINE = /processes [\d,.]+ records\/s where .*?\*\*/;
const PARALLEL_TABLE = /^\| 100 handlers.*\n(?:\|.*\n)+/m;
const TABLE = /^\| Medians on.*\n(?:\|.*\n)+/m;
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

/** Each row's label in the README, and the start of its label in the parallel section. */
const PARALLEL_ROWS = [
  ["Uniform keys, records/s", "Uniform keys"],
  ["Zipf keys, records/s", "Zipf keys"],
  ["Runs of 1,000 records per key, records/s", "Runs"],
  ["Records processed before a hot key stalls its partition", "A hot key, records"],
  ["The same with 2% failing records", "Failing records, records"],
  ["Live traffic with some slow handlers, p99 wait in ms", "Live traffic"],
  ["Records repeated after `kill -9`", "Records repeated"],
] as const;

/** Replaces the README's figures with those of the results page. */
export function withFigures(readme: string, results: Results): string {
  const [zipfRate, eachBatchRate] = parallelFigures(results, "Zipf keys");
  const [start] = cellsOf(results, startup, rowOf(startup, "First start"));
  const replacements = [
    [
      HEADLINE,
      `processes ${zipfRate} records/s where KafkaJS's \`eachBatch\`, grouped by key, processes ${eachBatchRate}**`,
    ],
    [START_TIME, `starts in ${medianOf(start)} ms`],
    [PARALLEL_TABLE, `${parallelTableOf(results)}\n`],
    [TABLE, `${tableOf(results)}\n`],
  ] as const;

  return replacements.reduce((text, [pattern, replacement]) => {
    if (!pattern.test(text)) throw new Error(`The README has no match for ${pattern}.`);
    return text.replace(pattern, replacement);
  }, readme);
}

function parallelTableOf(results: Results): string {
  const rows = PARALLEL_ROWS.map(([label, rowLabel]) => [
    label,
    ...parallelFigures(results, rowLabel),
  ]);
  const peers = ["KafkaJS `eachBatch`, grouped by key", "Parallel Consumer (Java)"];
  return markdownTable([["100 handlers of 50 ms", "Naru", ...peers], ...rows]);
}

/** Returns the medians of Naru, and of each peer with its better settings. */
function parallelFigures(results: Results, labelStart: string): string[] {
  const row = rowOf(parallel, labelStart);
  const cells = cellsOf(results, parallel, row);
  const bestOf = (peer: string): Cell =>
    cells
      .filter(({ column }) => column.contestant.startsWith(peer))
      .toSorted((a, b) => a.summary[0] - b.summary[0])
      .at(row.better === "higher" ? -1 : 0)!;

  return [cells[0], bestOf("kafkajs"), bestOf("parallel consumer")].map(medianOf);
}

function tableOf(results: Results): string {
  const rows = ROWS.map(([label, section, rowLabel]) => {
    const row = rowOf(section, rowLabel);
    const [naru] = cellsOf(results, section, row);
    const comparison = compare(results, section, row);
    const peer = `${medianOf(comparison.peer)} (${comparison.peer.column.heading})`;
    return [label, medianOf(naru), peer, comparisonText(comparison)];
  });

  const [cores] = results.machine.split(" (");
  return markdownTable([[`Medians on ${cores}`, "Naru", "Best measured peer", "Naru is"], ...rows]);
}

function rowOf(section: Section, labelStart: string): Row {
  return section.rows.find(({ label }) => label.startsWith(labelStart))!;
}

function medianOf({ summary }: Cell): string {
  return formatNumber(summary[0]);
}
