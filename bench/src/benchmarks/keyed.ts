import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { installKafkaTools } from "../brokers/apache-kafka.ts";
import {
  apacheKafka,
  naruBaseline,
  naruControl,
  naruInPageCache,
  naruOnDisk,
  availableBrokers,
} from "../brokers/available-brokers.ts";
import type { Contestant } from "../brokers/measured-broker.ts";
import { startThreeBrokers, type ThreeBrokers } from "../brokers/three-brokers.ts";
import { JavaClient } from "../load/java-client.ts";
import {
  CALLER_COUNT,
  javaKeyedLoad,
  naruKeyedLoad,
  touchPartitions,
  type KeyedLoad,
} from "../load/keyed-load.ts";
import { untilServing } from "../load/serving.ts";
import { countCpu } from "../measure/process-usage.ts";
import type { Report } from "../measure/report.ts";
import { formatNumber, Spreads } from "../measure/spread.ts";
import type { Benchmark, BenchmarkOptions } from "../benchmark.ts";
import { removeBroker } from "../table/testbed.ts";
import { interleave } from "../table/table-config.ts";

const WORKLOAD = `${CALLER_COUNT} callers each await a 1 KB record with a random key, acks=all`;
const COLUMNS = ["records/s", "p50 ms", "p99 ms", "broker CPU-us", "client CPU-us"] as const;
const LEGEND =
  "CPU is per record, for all broker processes together. The last column is the rate of Naru " +
  "divided by the row's.";

const NARU_WARM_UP_TRIALS = 8;
/** A cluster is warm when no recent trial beats the best earlier one by this factor. */
const STILL_RISING_FACTOR = 1.05;
const FLAT_TRIALS = 12;

type Cluster = Pick<ThreeBrokers, "processes" | "kafka">;

interface Plan {
  readonly start: (contestant: Contestant) => Promise<Cluster>;
  readonly client: "Naru" | "Java";
  readonly partitionCounts: readonly number[];
  readonly trialMs: number;
  /** Maximum number of warm-up trials for Apache Kafka, whose JIT compiler takes longer. */
  readonly kafkaWarmUpTrialsMax: number;
  readonly rounds: number;
}

/** A cluster and a topic configuration. The report has one row per variant and partition count. */
interface Variant {
  readonly name: string;
  readonly cluster: Cluster;
  readonly configs: Readonly<Record<string, string>>;
  /** The Java client. If undefined, the load uses Naru's client. */
  readonly java: JavaClient | undefined;
}

interface Target extends Variant {
  readonly load: KeyedLoad;
}

export const keyedBenchmarks: readonly Benchmark[] = [
  keyedBenchmark("keyed", { start: startOneBroker, client: "Naru" }),
  keyedBenchmark("keyed-java", { start: startOneBroker, client: "Java" }),
  keyedBenchmark("keyed-cluster", { start: startThreeBrokers, client: "Naru" }),
  keyedBenchmark("keyed-cluster-java", { start: startThreeBrokers, client: "Java" }),
];

function keyedBenchmark(name: string, setup: Pick<Plan, "start" | "client">): Benchmark {
  const brokers = setup.start === startOneBroker ? "One broker" : "Three brokers, 3 replicas";
  return {
    name,
    about: `${brokers}, ${setup.client}'s producer, 1 to 1,000 partitions: ${WORKLOAD}`,
    rounds: 5,
    hasQuickForm: true,
    run: (report, options) => compare(report, planOf(setup, options)),
  };
}

function planOf(
  setup: Pick<Plan, "start" | "client">,
  { rounds, isQuick }: BenchmarkOptions,
): Plan {
  const sizes = isQuick
    ? { partitionCounts: [6, 1_000], trialMs: 500, kafkaWarmUpTrialsMax: 4 }
    : { partitionCounts: [1, 6, 50, 200, 1_000], trialMs: 1_500, kafkaWarmUpTrialsMax: 80 };
  return { ...setup, ...sizes, rounds };
}

async function startOneBroker(contestant: Contestant): Promise<Cluster> {
  const broker = await contestant.spawn();
  await untilServing(broker);
  const kafka = new Kafka({ bootstrapServers: broker.bootstrap, logger: silentLogger });
  return { processes: [broker], kafka };
}

async function compare(report: Report, plan: Plan): Promise<void> {
  await using stack = new AsyncDisposableStack();
  const variants: Variant[] = [];
  if (plan.client === "Java") await installKafkaTools();
  const java = plan.client === "Java" ? stack.use(new JavaClient()) : undefined;
  // Only the single broker is published, so only it needs a control.
  const control = plan.start === startOneBroker ? [naruControl] : [];
  const contestants = [naruOnDisk, ...control, ...naruBaseline, naruInPageCache, apacheKafka];
  for (const contestant of await availableBrokers(report, contestants)) {
    const cluster = stack.adopt(await plan.start(contestant), stop);
    const variant = { name: contestant.name, cluster, configs: {}, java };
    const isKafka = contestant === apacheKafka;
    const trialsMax = isKafka ? plan.kafkaWarmUpTrialsMax : NARU_WARM_UP_TRIALS;
    const isWarm = await warmUp(variant, { trialsMax, trialMs: plan.trialMs });
    if (isKafka && !isWarm) report.warn("Apache Kafka's rate was still rising.");
    variants.push(variant);
    if (!isKafka) continue;
    const configs = { "flush.messages": "1" };
    variants.push({ ...variant, name: `${contestant.name}, flush.messages=1`, configs });
  }
  const rows = [["partitions", "", ...COLUMNS, "Naru/this"]];
  for (const partitions of plan.partitionCounts) {
    console.error(`measuring ${partitions} partitions`);
    const spreads = await measure(variants, partitions, plan);
    const rateOf = (name: string): number => spreads.of(name, "records/s").median;
    for (const { name } of variants) {
      const cells = COLUMNS.map((column) => spreads.of(name, column).toString());
      const ratio =
        name === naruOnDisk.name ? "" : formatNumber(rateOf(naruOnDisk.name) / rateOf(name));
      rows.push([String(partitions), name, ...cells, ratio]);
      report.record(`${partitions} partitions: records/s`, name, spreads.of(name, "records/s"));
    }
  }
  report.line(`Rounds: ${plan.rounds}, of ${plan.trialMs / 1_000} s each. ${LEGEND}`);
  report.table(rows);
}

async function stop({ kafka, processes }: Cluster): Promise<void> {
  await kafka.close();
  await Promise.all(processes.map(removeBroker));
}

/** Runs load until the cluster's throughput levels off. Returns false if it was still rising. */
async function warmUp(
  variant: Variant,
  { trialsMax, trialMs }: { readonly trialsMax: number; readonly trialMs: number },
): Promise<boolean> {
  await using stack = new AsyncDisposableStack();
  const { load } = await newTarget(variant, { topic: "keyed", partitions: 50 }, stack);
  const rates: number[] = [];
  while (rates.length < trialsMax) {
    const { records, seconds } = await load.run(trialMs);
    rates.push(records / seconds);
    const [earlier, recent] = [rates.slice(0, -FLAT_TRIALS), rates.slice(-FLAT_TRIALS)];
    if (Math.max(...recent) < STILL_RISING_FACTOR * Math.max(...earlier)) return true;
  }
  return false;
}

async function measure(
  variants: readonly Variant[],
  partitions: number,
  { rounds, trialMs }: Plan,
): Promise<Spreads> {
  await using stack = new AsyncDisposableStack();
  const targets: Target[] = [];
  for (const [index, variant] of variants.entries()) {
    const topic = `keyed-${partitions}-${index}`;
    const target = await newTarget(variant, { topic, partitions }, stack);
    await target.load.run(trialMs / 2);
    targets.push(target);
  }
  const spreads = new Spreads();
  for (const target of interleave(targets, rounds)) {
    const figures = await runTrial(target, trialMs);
    for (const column of COLUMNS) spreads.of(target.name, column).add(figures[column]);
  }
  return spreads;
}

/** Creates a topic and its producer. Disposing `stack` removes both. */
async function newTarget(
  variant: Variant,
  { topic, partitions }: { readonly topic: string; readonly partitions: number },
  stack: AsyncDisposableStack,
): Promise<Target> {
  const { cluster, java } = variant;
  const { kafka } = cluster;
  const configs = { ...variant.configs, "file.delete.delay.ms": "0" };
  await kafka.admin().createTopic({ name: topic, numPartitions: partitions, configs });
  stack.defer(() => kafka.admin().deleteTopic(topic));
  await touchPartitions(kafka, { topic, partitions });
  const { bootstrap } = cluster.processes[0]!;
  const load =
    java === undefined ? naruKeyedLoad(kafka, topic) : javaKeyedLoad(java, { bootstrap, topic });
  return { ...variant, load: stack.use(load) };
}

async function runTrial(
  { cluster, load }: Target,
  durationMs: number,
): Promise<Record<(typeof COLUMNS)[number], number>> {
  // Unsynced writes from the previous trial would slow down the fsyncs of this one.
  await promisify(execFile)("sync");
  const brokers = cluster.processes.map(({ pid }) => countCpu(pid));
  const client = countCpu(load.pid);
  const { records, seconds, p50Ms, p99Ms } = await load.run(durationMs);
  return {
    "broker CPU-us": (brokers.reduce((sum, count) => sum + count(), 0) * 1e6) / records,
    "client CPU-us": (client() * 1e6) / records,
    "records/s": records / seconds,
    "p50 ms": p50Ms,
    "p99 ms": p99Ms,
  };
}
