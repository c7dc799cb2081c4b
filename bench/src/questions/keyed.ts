import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { Kafka, type Producer } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { apacheKafka, naruInPageCache, naruOnDisk, present } from "../brokers/contestants.ts";
import type { Contestant } from "../brokers/measured-broker.ts";
import { startThreeBrokers, type ThreeBrokers } from "../brokers/three-brokers.ts";
import { CALLER_COUNT, keyedLoad, touchPartitions } from "../load/keyed-load.ts";
import { untilServing } from "../load/serving.ts";
import { countCpu } from "../measure/process-usage.ts";
import type { Report } from "../measure/report.ts";
import { percentile, short, Spreads } from "../measure/spread.ts";
import type { Question, QuestionOptions } from "../question.ts";
import { remove } from "../table/field.ts";
import { inTurns } from "../table/setting.ts";

const WORKLOAD = `${CALLER_COUNT} callers each await a 1 KB record with a random key, acks=all`;
const COLUMNS = ["records/s", "p50 ms", "p99 ms", "broker CPU-us", "client CPU-us"] as const;
const LEGEND =
  "CPU is per record, for all broker processes together. The last column is the rate of Naru " +
  "divided by the row's.";

const NARU_WARM_UP_TURNS = 3;
/** A cluster is warm when none of its last turns beats the best earlier one by this factor. */
const RISE = 1.05;
const FLAT_TURNS = 6;

type Cluster = Pick<ThreeBrokers, "processes" | "kafka">;

interface Plan {
  readonly start: (contestant: Contestant) => Promise<Cluster>;
  readonly partitionCounts: readonly number[];
  readonly turnMs: number;
  /** Maximum number of warm-up turns for Apache Kafka, whose JVM compiles slowly. */
  readonly kafkaWarmUpTurnsMax: number;
  readonly rounds: number;
}

/** One row for each partition count: a cluster, and the configuration of its topics. */
interface Variant {
  readonly name: string;
  readonly cluster: Cluster;
  readonly configs: Readonly<Record<string, string>>;
}

interface Target extends Variant {
  readonly topic: string;
  readonly producer: Producer;
}

export const keyedQuestion: Question = {
  name: "keyed",
  about: `One broker, 6 to 1,000 partitions: ${WORKLOAD}`,
  rounds: 5,
  hasQuickForm: true,
  ask: (report, options) => compare(report, planOf(startOneBroker, options)),
};

export const keyedClusterQuestion: Question = {
  name: "keyed-cluster",
  about: `Three brokers, 3 replicas, 6 to 1,000 partitions: ${WORKLOAD}`,
  rounds: 5,
  hasQuickForm: true,
  ask: (report, options) => compare(report, planOf(startThreeBrokers, options)),
};

function planOf(start: Plan["start"], { rounds, isQuick }: QuestionOptions): Plan {
  if (isQuick)
    return { start, rounds, partitionCounts: [6, 1_000], turnMs: 500, kafkaWarmUpTurnsMax: 4 };
  const turnMs = start === startOneBroker ? 2_500 : 2_000;
  return { start, rounds, partitionCounts: [6, 50, 200, 1_000], turnMs, kafkaWarmUpTurnsMax: 50 };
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
  for (const contestant of await present(report, [naruOnDisk, naruInPageCache, apacheKafka])) {
    const cluster = stack.adopt(await plan.start(contestant), stop);
    const variant = { name: contestant.name, cluster, configs: {} };
    const isKafka = contestant === apacheKafka;
    const turnsMax = isKafka ? plan.kafkaWarmUpTurnsMax : NARU_WARM_UP_TURNS;
    const isWarm = await warmUp(variant, { turnsMax, turnMs: plan.turnMs });
    if (isKafka && !isWarm) report.line("Apache Kafka WAS STILL WARMING UP, so its rates are low.");
    variants.push(variant);
    if (!isKafka) continue;
    const configs = { "flush.messages": "1" };
    variants.push({ name: `${contestant.name}, flush.messages=1`, cluster, configs });
  }
  const rows = [["partitions", "", ...COLUMNS, "Naru/this"]];
  for (const partitions of plan.partitionCounts) {
    console.error(`measuring ${partitions} partitions`);
    const spreads = await measure(variants, partitions, plan);
    const rateOf = (name: string): number => spreads.of(name, "records/s").median;
    for (const { name } of variants) {
      const cells = COLUMNS.map((column) => spreads.of(name, column).toString());
      const ratio = name === naruOnDisk.name ? "" : short(rateOf(naruOnDisk.name) / rateOf(name));
      rows.push([String(partitions), name, ...cells, ratio]);
    }
  }
  report.line(`Rounds: ${plan.rounds}, of ${plan.turnMs / 1_000} s each. ${LEGEND}`);
  report.table(rows);
}

async function stop({ kafka, processes }: Cluster): Promise<void> {
  await kafka.close();
  await Promise.all(processes.map(remove));
}

/** Loads a cluster until its rate stops rising. Returns false if it still rose at the end. */
async function warmUp(
  variant: Variant,
  { turnsMax, turnMs }: { readonly turnsMax: number; readonly turnMs: number },
): Promise<boolean> {
  await using stack = new AsyncDisposableStack();
  const { producer, topic } = await newTarget(variant, { topic: "keyed", partitions: 50 }, stack);
  const rates: number[] = [];
  while (rates.length < turnsMax) {
    const { latenciesMs, seconds } = await keyedLoad(producer, { topic, durationMs: turnMs });
    rates.push(latenciesMs.length / seconds);
    const [earlier, recent] = [rates.slice(0, -FLAT_TURNS), rates.slice(-FLAT_TURNS)];
    if (Math.max(...recent) < RISE * Math.max(...earlier)) return true;
  }
  return false;
}

async function measure(
  variants: readonly Variant[],
  partitions: number,
  { rounds, turnMs }: Plan,
): Promise<Spreads> {
  await using stack = new AsyncDisposableStack();
  const targets: Target[] = [];
  for (const [index, variant] of variants.entries()) {
    const topic = `keyed-${partitions}-${index}`;
    const target = await newTarget(variant, { topic, partitions }, stack);
    await keyedLoad(target.producer, { topic, durationMs: turnMs / 2 });
    targets.push(target);
  }
  const spreads = new Spreads();
  for (const target of inTurns(targets, rounds)) {
    const figures = await takeTurn(target, turnMs);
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
  const { kafka } = variant.cluster;
  const configs = { ...variant.configs, "file.delete.delay.ms": "0" };
  await kafka.admin().createTopic({ name: topic, numPartitions: partitions, configs });
  stack.defer(() => kafka.admin().deleteTopic(topic));
  const producer = stack.use(kafka.producer());
  await touchPartitions(producer, { topic, partitions });
  return { ...variant, topic, producer };
}

async function takeTurn(
  { cluster, producer, topic }: Target,
  durationMs: number,
): Promise<Record<(typeof COLUMNS)[number], number>> {
  // The unsynced writes of the previous turn would slow down the syncs of this one.
  await promisify(execFile)("sync");
  const brokers = cluster.processes.map(({ pid }) => countCpu(pid));
  const client = countCpu(process.pid);
  const { latenciesMs, seconds } = await keyedLoad(producer, { topic, durationMs });
  const records = latenciesMs.length;
  return {
    "broker CPU-us": (brokers.reduce((sum, count) => sum + count(), 0) * 1e6) / records,
    "client CPU-us": (client() * 1e6) / records,
    "records/s": records / seconds,
    "p50 ms": percentile(latenciesMs, 0.5),
    "p99 ms": percentile(latenciesMs, 0.99),
  };
}
