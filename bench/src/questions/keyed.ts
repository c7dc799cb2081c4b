import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import {
  apacheKafka,
  naruBefore,
  naruInPageCache,
  naruOnDisk,
  present,
} from "../brokers/contestants.ts";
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
import { short, Spreads } from "../measure/spread.ts";
import type { Question, QuestionOptions } from "../question.ts";
import { remove } from "../table/field.ts";
import { inTurns } from "../table/setting.ts";

const WORKLOAD = `${CALLER_COUNT} callers each await a 1 KB record with a random key, acks=all`;
const COLUMNS = ["records/s", "p50 ms", "p99 ms", "broker CPU-us", "client CPU-us"] as const;
const LEGEND =
  "CPU is per record, for all broker processes together. The last column is the rate of Naru " +
  "divided by the row's.";

const NARU_WARM_UP_TURNS = 8;
/** A cluster is warm when no recent trial beats the best earlier one by this factor. */
const RISE = 1.05;
const FLAT_TURNS = 12;

type Cluster = Pick<ThreeBrokers, "processes" | "kafka">;

interface Plan {
  readonly start: (contestant: Contestant) => Promise<Cluster>;
  readonly client: "Naru" | "Java";
  readonly partitionCounts: readonly number[];
  readonly turnMs: number;
  /** Maximum number of warm-up trials for Apache Kafka, whose JIT compiler takes longer. */
  readonly kafkaWarmUpTurnsMax: number;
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

export const keyedQuestions: readonly Question[] = [
  keyedQuestion("keyed", { start: startOneBroker, client: "Naru" }),
  keyedQuestion("keyed-java", { start: startOneBroker, client: "Java" }),
  keyedQuestion("keyed-cluster", { start: startThreeBrokers, client: "Naru" }),
  keyedQuestion("keyed-cluster-java", { start: startThreeBrokers, client: "Java" }),
];

function keyedQuestion(name: string, setup: Pick<Plan, "start" | "client">): Question {
  const brokers = setup.start === startOneBroker ? "One broker" : "Three brokers, 3 replicas";
  return {
    name,
    about: `${brokers}, ${setup.client}'s producer, 1 to 1,000 partitions: ${WORKLOAD}`,
    rounds: 5,
    hasQuickForm: true,
    ask: (report, options) => compare(report, planOf(setup, options)),
  };
}

function planOf(setup: Pick<Plan, "start" | "client">, { rounds, isQuick }: QuestionOptions): Plan {
  const sizes = isQuick
    ? { partitionCounts: [6, 1_000], turnMs: 500, kafkaWarmUpTurnsMax: 4 }
    : { partitionCounts: [1, 6, 50, 200, 1_000], turnMs: 1_500, kafkaWarmUpTurnsMax: 80 };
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
  const java = plan.client === "Java" ? stack.use(new JavaClient()) : undefined;
  const contestants = [naruOnDisk, ...naruBefore, naruInPageCache, apacheKafka];
  for (const contestant of await present(report, contestants)) {
    const cluster = stack.adopt(await plan.start(contestant), stop);
    const variant = { name: contestant.name, cluster, configs: {}, java };
    const isKafka = contestant === apacheKafka;
    const turnsMax = isKafka ? plan.kafkaWarmUpTurnsMax : NARU_WARM_UP_TURNS;
    const isWarm = await warmUp(variant, { turnsMax, turnMs: plan.turnMs });
    if (isKafka && !isWarm) report.line("Apache Kafka WAS STILL WARMING UP, so its rates are low.");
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

/** Runs load until the cluster's throughput levels off. Returns false if it was still rising. */
async function warmUp(
  variant: Variant,
  { turnsMax, turnMs }: { readonly turnsMax: number; readonly turnMs: number },
): Promise<boolean> {
  await using stack = new AsyncDisposableStack();
  const { load } = await newTarget(variant, { topic: "keyed", partitions: 50 }, stack);
  const rates: number[] = [];
  while (rates.length < turnsMax) {
    const { records, seconds } = await load.run(turnMs);
    rates.push(records / seconds);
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
    await target.load.run(turnMs / 2);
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

async function takeTurn(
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
