import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import * as os from "node:os";
import { Kafka, serdes, topic } from "@naru/client";
import { newDirectory, removeDirectory } from "@naru/harness/temp-directories";
import { type Benchmark, selectedParts } from "../benchmark.ts";
import { availableBrokers, naruInPageCache, startAll } from "../brokers/available-brokers.ts";
import { eventsOf, recordsOf } from "../load/streams-throughput/backlog.ts";
import { measureTrial, type TrialFigures } from "../load/streams-throughput/measure-trial.ts";
import { buildPrograms, type Program } from "../load/streams-throughput/programs.ts";
import {
  CPU_METRIC,
  inputTopics,
  JAVA_WITHOUT_JIT,
  type Load,
  loads,
  measurementName,
  metrics,
  PARTITION_COUNT,
  shapes,
  sizes,
  type Trial,
  type Variant,
  variants,
  WINDOW_MS,
} from "../load/streams-throughput/throughput-load.ts";
import {
  addResult,
  differenceOf,
  expectedTotals,
  type Totals,
} from "../load/streams-throughput/totals.ts";
import { CONTROL, type Report } from "../measure/report.ts";
import { Spreads } from "../measure/spread.ts";
import { interleave } from "../table/table-config.ts";

const QUICK_DIVISOR = 10;
const TMPFS_MAGIC = 0x01021994;
const READ_LIMIT_MS = 120_000;

interface Testbed {
  readonly kafka: Kafka;
  readonly bootstrapServers: string;
  readonly programs: ReadonlyMap<Variant, Program>;
}

/** Compares both storage engines with Kafka Streams. Each trial runs alone, in a new process. */
export const streamsThroughputBenchmark: Benchmark = {
  name: "streams-throughput",
  about: "A count, a window and a join on SQLite and RocksDB, compared with Kafka Streams",
  hasQuickForm: true,
  parts: [...shapes, ...sizes, ...variants],
  async run(report, { rounds, isQuick, only }) {
    if (fs.statfsSync(os.tmpdir()).type === TMPFS_MAGIC)
      report.warn("Writes to a tmpfs are not counted. Set TMPDIR to a directory on a disk.");

    const programs = await buildPrograms(report, selectedParts(variants, only));
    const [running] = await startAll(await availableBrokers(report, [naruInPageCache]), {
      "group.initial.rebalance.delay.ms": "0",
      "log.segment.delete.delay.ms": "0",
    });
    const { broker } = running!;
    await using _stop = { [Symbol.asyncDispose]: () => broker.stop() };
    await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });
    const testbed = { kafka, bootstrapServers: broker.bootstrap, programs };

    const selected = loads
      .filter(({ shape }) => selectedParts(shapes, only).includes(shape))
      .filter(({ size }) => selectedParts(sizes, only).includes(size))
      .map((load) => (isQuick ? { ...load, recordCount: load.recordCount / QUICK_DIVISOR } : load));
    for (const load of selected) await measureLoad(report, load, { testbed, rounds });
  },
};

async function measureLoad(
  report: Report,
  load: Load,
  { testbed, rounds }: { testbed: Testbed; rounds: number },
): Promise<void> {
  const { shape, size, recordCount } = load;
  report.line(`\n${shape}, ${size} state, ${recordCount.toLocaleString("en")} records`);
  const expected = await writeBacklog(testbed.kafka, load);

  const names = [...testbed.programs.keys()].flatMap((variant): (Variant | typeof CONTROL)[] =>
    variant === "sqlite" ? [variant, CONTROL] : [variant],
  );
  const spreads = new Spreads();
  for (const [index, name] of interleave(names, rounds).entries()) {
    const trial: Trial = {
      variant: name === CONTROL ? "sqlite" : name,
      shape,
      recordCount,
      bootstrapServers: testbed.bootstrapServers,
      applicationId: `${shape}-${size}-${index}`,
      stateDir: newDirectory("bench-streams"),
    };
    const figures = await runTrial(testbed, trial, expected);
    for (const metric of metrics) spreads.of(name, metric).add(figures[metric]);
    if (name === "java")
      spreads.of(JAVA_WITHOUT_JIT, CPU_METRIC).add(figures[CPU_METRIC] - figures.jitMicros);
  }
  await testbed.kafka.admin().deleteTopics(Object.values(inputTopics));

  const rows = [["", ...metrics]];
  for (const name of names.includes("java") ? [...names, JAVA_WITHOUT_JIT] : names) {
    rows.push([name, ...metrics.map((metric) => spreads.of(name, metric).toString())]);
    for (const metric of metrics)
      report.record(measurementName(load, metric), name, spreads.of(name, metric));
  }
  report.table(rows);
}

/** Creates and fills the input topics, and returns the totals that they must result in. */
async function writeBacklog(kafka: Kafka, load: Load): Promise<Totals> {
  // The backlog ends in the past, and starts with a window so that all runs have the same windows.
  const latestStartMs = Date.now() - load.recordCount * load.stepMs;
  const startMs = latestStartMs - (latestStartMs % WINDOW_MS);

  for (const name of Object.values(inputTopics))
    await kafka.admin().createTopic({ name, numPartitions: PARTITION_COUNT });
  await using producer = kafka.producer();
  await producer.sendAll(recordsOf(eventsOf(load, startMs)));

  return expectedTotals(load.shape, eventsOf(load, startMs));
}

/** Measures an application, and removes its state and topics. Throws if its results are wrong. */
async function runTrial(
  { kafka, programs }: Testbed,
  trial: Trial,
  expected: Totals,
): Promise<TrialFigures> {
  const { variant, applicationId, stateDir } = trial;
  const admin = kafka.admin();
  await admin.createTopic({ name: applicationId, numPartitions: PARTITION_COUNT });
  execFileSync("sync");

  console.error(`  measuring ${variant}`);
  const figures = await measureTrial(programs.get(variant)!, trial);

  const difference = differenceOf({ expected, actual: await readTotals(kafka, trial) });
  if (difference !== undefined)
    throw new Error(`The results of ${variant} in ${applicationId} are wrong. ${difference}`);

  const names = (await admin.listTopics()).map(({ name }) => name);
  await admin.deleteTopics(names.filter((name) => name.startsWith(applicationId)));
  removeDirectory(stateDir);
  return figures;
}

async function readTotals(kafka: Kafka, { applicationId, shape }: Trial): Promise<Totals> {
  const output = topic(applicationId, { key: serdes.string });
  await using consumer = kafka.consumer({ topics: [output], autoOffsetReset: "earliest" });

  const totals: Totals = new Map();
  const signal = AbortSignal.timeout(READ_LIMIT_MS);
  for await (const { key, value } of consumer.records({ until: "end", signal }))
    addResult(totals, shape, key!, Buffer.from(value!));
  return totals;
}
