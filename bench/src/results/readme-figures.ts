import { formatNumber } from "../measure/spread.ts";
import { failover } from "./failover-section.ts";
import { markdownTable } from "./page.ts";
import { cellsOf, type Results } from "./results.ts";
import type { Section } from "./section.ts";
import { broker, keyed, parallel, serviceConsuming, serviceSending, startup } from "./sections.ts";

/** A table of the README. Each column is one configuration, in every row. */
interface Table {
  /** The first header cell, by which the table is found. */
  readonly title: string;
  /** Each column's heading in the README, and its heading on the results page. */
  readonly columns: readonly (readonly [string, string])[];
  /** Each row's label in the README, its section, and the start of its label there. */
  readonly rows: readonly (readonly [string, Section, string])[];
}

/** Stands for a section's first column, which is Naru with its defaults. */
const NARU = "Naru";
const EACH_BATCH = "KafkaJS `eachBatch`";

const TABLES: readonly Table[] = [
  {
    title: "100 concurrent handlers",
    columns: [
      ["Naru", NARU],
      ["KafkaJS `eachBatch` by key", EACH_BATCH],
      ["The same, tuned", "KafkaJS `eachBatch`, tuned"],
      ["Parallel Consumer (Java), tuned", "Parallel Consumer, tuned"],
    ],
    rows: [
      ["Live traffic, p99 wait in ms", parallel, "Live traffic"],
      ["Other keys during an import, p99 wait in ms", parallel, "A bulk import, p99"],
      ["Skewed (Zipf) keys, records/s", parallel, "Zipf keys"],
      ["Runs of 1,000 records per key, records/s", parallel, "Runs"],
      ["Records processed before a hot key stalls its partition", parallel, "A hot key, records"],
      [
        "Records processed before 2% failing records stall it",
        parallel,
        "Failing records, records",
      ],
    ],
  },
  {
    title: "JSON events",
    columns: [
      ["Naru's drop-in", "@naru/kafkajs"],
      ["KafkaJS", "KafkaJS"],
      ["KafkaJS, batched", "KafkaJS, batched"],
      ["kafka-ts, batched", "kafka-ts"],
      ["Confluent's callback API", "Confluent's callback API"],
    ],
    rows: [
      ["CPU to send one, µs", serviceSending, "uncompressed, CPU"],
      ["CPU to consume and parse one, µs", serviceConsuming, "uncompressed, CPU"],
      ["Peak memory while consuming, MB", serviceConsuming, "uncompressed, peak"],
      ["Longest event loop stall while sending, ms", serviceSending, "uncompressed, longest"],
    ],
  },
  {
    title: "One broker",
    columns: [
      ["Naru", NARU],
      ["Apache Kafka", "Apache Kafka"],
    ],
    rows: [
      ["Start to the first record, ms", startup, "First start"],
      ["Idle memory, MB", startup, "Idle memory"],
      ["MB produced per CPU-second, `acks=1`", broker, "Produce 100 B records, `acks=1`, MB per"],
      ["`acks=all` on 50 partitions, where only Naru syncs, records/s", keyed, "50 partitions"],
    ],
  },
];

/** Replaces the README's figures with those of the results page. */
export function withFigures(readme: string, results: Results): string {
  const figure = (section: Section, labelStart: string, heading: string): string =>
    formatNumber(medianOf(results, section, labelStart, heading));
  const wait = (heading: string): string => figure(parallel, "Live traffic", heading);
  const memory = (heading: string): string =>
    figure(serviceConsuming, "uncompressed, peak", heading);
  const resumed = (heading: string): string =>
    figure(failover, "Vanished host, next write", heading);
  const rate = (heading: string): number =>
    medianOf(results, serviceConsuming, "uncompressed, records/s", heading);

  const tableOf = ({ title, columns, rows }: Table): string =>
    markdownTable([
      [title, ...columns.map(([heading]) => heading)],
      ...rows.map(([label, section, labelStart]) => [
        label,
        ...columns.map(([, heading]) => figure(section, labelStart, heading)),
      ]),
    ]);

  const speedup = (rate("@naru/kafkajs") / rate("KafkaJS")).toFixed(1);
  const replacements: readonly (readonly [RegExp, string])[] = [
    [/[\d,.]+ ms, against [\d,.]+ ms/, `${wait(NARU)} ms, against ${wait(EACH_BATCH)} ms`],
    [
      /[\d.]+× as fast, in [\d,.]+ MB instead of [\d,.]+ MB/,
      `${speedup}× as fast, in ${memory("@naru/kafkajs")} MB instead of ${memory("KafkaJS")} MB`,
    ],
    [/starts in [\d,]+ ms/, `starts in ${figure(startup, "First start", NARU)} ms`],
    [
      /after [\d.]+ s, and Java's after [\d.]+ s/,
      `after ${resumed(NARU)} s, and Java's after ${resumed("Java")} s`,
    ],
    ...TABLES.map((table) => [tablePattern(table), `${tableOf(table)}\n`] as const),
  ];

  return replacements.reduce((text, [pattern, replacement]) => {
    if (!pattern.test(text)) throw new Error(`The README has no match for ${pattern}.`);
    return text.replace(pattern, replacement);
  }, readme);
}

function tablePattern({ title }: Table): RegExp {
  return new RegExp(`^\\| ${title} \\|.*\\n(?:\\|.*\\n)+`, "m");
}

function medianOf(results: Results, section: Section, labelStart: string, heading: string): number {
  const row = section.rows.find(({ label }) => label.startsWith(labelStart))!;
  const cells = cellsOf(results, section, row);
  const cell = heading === NARU ? cells[0] : cells.find(({ column }) => column.heading === heading);
  if (cell === undefined) throw new Error(`'${row.label}' has no figure for '${heading}'.`);
  return cell.summary[0];
}
