import { Kafka } from "@naru/client";
import { output } from "@naru/harness/processes";
import type { Benchmark } from "../benchmark.ts";
import {
  baselineCheckout,
  naruInPageCache,
  availableBrokers,
  startAll,
} from "../brokers/available-brokers.ts";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import { bundleProgram } from "../load/bundle-program.ts";
import type { ListenerFigures, ListenerKind } from "../load/listeners/listener-load.ts";
import { CONTROL, type Report } from "../measure/report.ts";
import { Spreads } from "../measure/spread.ts";
import { BASELINE } from "../table/figure.ts";
import { interleave } from "../table/table-config.ts";

const LIMIT_MS = 180_000;
const RECORD_COUNT = 1_000_000;
/** About 16 KiB, as from Java's producer. */
const BATCH_RECORD_COUNT = 148;
const PARTITION_COUNT = 6;
const IDLE_LISTENER_COUNT = 20;
const COLUMNS = ["records/CPU-s", "records/s", "peak MB"] as const;

/** Measures the overhead of listeners: per handler call, and while they are idle. */
export const listenerBenchmark: Benchmark = {
  name: "listener",
  about: "A listener's CPU and memory beside KafkaJS's eachMessage, and its idle cost",
  parts: ["calls", "idle"],
  async run(report, { rounds, only }) {
    const settings = { "group.initial.rebalance.delay.ms": "0" };
    const { broker } = (
      await startAll(await availableBrokers(report, [naruInPageCache]), settings)
    )[0]!;

    if (only.length === 0 || only.includes("calls")) await measureCalls(report, broker, rounds);
    if (only.length === 0 || only.includes("idle")) await measureIdle(report, broker);
    await broker.stop();
  },
};

async function measureCalls(report: Report, broker: MeasuredBroker, rounds: number): Promise<void> {
  const program = await bundleProgram("listeners");
  const programs = new Map(["naru", CONTROL, "kafkajs"].map((name) => [name, program]));
  if (baselineCheckout !== undefined)
    programs.set(BASELINE, await bundleProgram("listeners", [], baselineCheckout));

  const topic = "measured";
  await fill(broker, topic);

  const spreads = new Spreads();
  for (const [name, file] of interleave([...programs], rounds)) {
    const kind = name === "kafkajs" ? name : "naru";
    const figures = await runProgram(file, [kind, broker.bootstrap, topic, RECORD_COUNT]);
    spreads.of(name, "records/CPU-s").add(RECORD_COUNT / figures.cpuSeconds);
    spreads.of(name, "records/s").add(RECORD_COUNT / figures.seconds);
    spreads.of(name, "peak MB").add(figures.peakMb);
  }

  const rows = [["", ...COLUMNS]];
  for (const name of programs.keys()) {
    for (const column of COLUMNS) report.record(column, name, spreads.of(name, column));
    rows.push([name, ...COLUMNS.map((column) => spreads.of(name, column).toString())]);
  }
  report.line(`\nAn empty handler, ${RECORD_COUNT.toLocaleString("en")} records of 100 B`);
  report.table(rows);
}

async function fill({ bootstrap }: MeasuredBroker, topic: string): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers: bootstrap });
  await kafka.admin().createTopic({ name: topic, numPartitions: PARTITION_COUNT });

  const producer = kafka.producer();
  for (let index = 0; index * BATCH_RECORD_COUNT < RECORD_COUNT; index += 1) {
    const record = { topic, partition: index % PARTITION_COUNT, value: "x".repeat(100) };
    await producer.send(Array.from({ length: BATCH_RECORD_COUNT }, () => record));
  }
}

async function measureIdle(report: Report, { bootstrap }: MeasuredBroker): Promise<void> {
  const program = await bundleProgram("listeners");
  const figures = await runProgram(program, ["idle", bootstrap, "idle", IDLE_LISTENER_COUNT]);

  const percent = (100 * figures.cpuSeconds) / figures.seconds;
  report.line(`\n${IDLE_LISTENER_COUNT} listeners with four retry topics each, without records`);
  report.line(`${percent.toFixed(2)} % of a core, ${figures.nowMb.toFixed(0)} MB`);
}

async function runProgram(
  program: string,
  args: [kind: ListenerKind, bootstrap: string, topic: string, count: number],
): Promise<ListenerFigures> {
  const text = await output(process.execPath, [program, ...args.map(String)], {
    limitMs: LIMIT_MS,
  });
  return JSON.parse(text.trimEnd().split("\n").at(-1)!) as ListenerFigures;
}
