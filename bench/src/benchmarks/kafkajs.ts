import * as path from "node:path";
import { Kafka } from "@naru/client";
import { repository, startNaru } from "@naru/harness/brokers/naru";
import { output } from "@naru/harness/processes";
import { CONTROL, type Report } from "../measure/report.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";
import { interleave } from "../table/table-config.ts";

const program = path.join(import.meta.dirname, "../load/kafkajs-program.mjs");
const READ_RECORDS = 1_000_000;
const LIMIT_MS = 180_000;
const columns = ["records/s", "records/CPU-s", "peak MB", "p50 ms", "p99 ms"];

/**
 * `confluentRecords` is the record count for Confluent's client, which would take minutes per
 * round.
 */
const cases = [
  { kind: "1", name: "each send awaited", topic: "written", records: 4_000, confluentRecords: 100 },
  {
    kind: "100",
    name: "100 concurrent sends",
    topic: "written",
    records: 15_000,
    confluentRecords: 10_000,
  },
  {
    kind: "eachMessage",
    name: "eachMessage",
    topic: "read",
    records: READ_RECORDS,
    confluentRecords: 200_000,
  },
  {
    kind: "eachBatch",
    name: "eachBatch",
    topic: "read",
    records: READ_RECORDS,
    confluentRecords: 200_000,
  },
];

/** Compares KafkaJS-compatible packages with their defaults, each in its own process. */
export const kafkajsBenchmark: Benchmark = {
  name: "kafkajs",
  about: "KafkaJS, @naru/kafkajs and Confluent's client with 100 B values and 6 partitions",
  async run(report, { rounds }) {
    await output(process.execPath, [path.join(repository, "tools/kafkajs-bundle.mjs")]);
    const dropIn = path.join(repository, "packages/kafkajs/dist/bundle.js");
    const packages = Object.entries({
      "@naru/kafkajs": dropIn,
      [CONTROL]: dropIn,
      kafkajs: "kafkajs",
    });
    const confluent = process.env["CONFLUENT_KAFKA_JAVASCRIPT"];
    if (confluent === undefined)
      report.line("Confluent's client is skipped, because CONFLUENT_KAFKA_JAVASCRIPT is not set.");
    else packages.push(["confluent", confluent]);
    report.line(
      "CPU and memory are the client's. Latency covers all concurrent sends. Naru does not sync.",
    );
    const emptyKb = await output(process.execPath, [
      "-p",
      String.raw`/VmHWM:\s*(\d+)/.exec(fs.readFileSync("/proc/self/status"))[1]`,
    ]);
    report.line(
      `Each peak includes the ${Math.round(Number(emptyKb) / 1_024)} MB of a Node process that does nothing.`,
    );
    await using broker = await startNaru({
      settings: {
        "naru.acks.all.flush": "page-cache",
        "num.partitions": "6",
        "group.initial.rebalance.delay.ms": "0",
      },
    });
    await fillTopic(broker.bootstrap);
    for (const { kind, name: title, topic, records, confluentRecords } of cases) {
      const spreads = new Spreads();
      for (const [name, file] of interleave(packages, rounds)) {
        const count = file === confluent ? confluentRecords : records;
        const args = [program, file, kind, broker.bootstrap, topic, String(count)];
        const figures: Record<string, number> = JSON.parse(
          await output(process.execPath, args, { limitMs: LIMIT_MS }),
        );
        for (const [column, figure] of Object.entries(figures))
          spreads.of(name, column).add(figure);
      }

      report.line(`\n${title} (${records} records; confluent: ${confluentRecords})`);
      reportCase(report, { title, spreads, names: packages.map(([name]) => name) });
    }
  },
};

function reportCase(
  report: Report,
  { title, spreads, names }: { title: string; spreads: Spreads; names: readonly string[] },
): void {
  const rows = [["", ...columns]];
  for (const name of names) {
    rows.push([name, ...columns.map((column) => spreads.of(name, column).toString())]);
    for (const column of columns)
      report.record(`${title}: ${column}`, name, spreads.of(name, column));
  }
  report.table(rows);
}

async function fillTopic(bootstrapServers: string): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers });
  const value = Buffer.alloc(100, "x");
  function* records() {
    for (let index = 0; index < READ_RECORDS; index += 1)
      yield { topic: "read", key: String(10_000_000 + index), value };
  }
  await kafka.producer().sendAll(records());
}
