import type { Kafka } from "@naru/client";
import { messageOf, silentLogger, waitAtMost } from "@naru/runtime";
import type { Findings } from "../checkers.ts";
import type { SimulationOptions, SimulationResult } from "../cluster-simulation.ts";
import { pick } from "../nemesis.ts";
import { BROKERS, SimulatedCluster } from "../simulated-cluster.ts";
import { PARTITIONS } from "../workloads/workload.ts";
import { brokerFaults, type BrokerFault } from "./broker-faults.ts";
import { Ledger } from "./ledger.ts";
import { orderCounter, totalsReader } from "./order-counter.ts";
import { invoices, orders, totals, type Program, type World } from "./program.ts";
import { describeWait, ProgressWatch, type Wait } from "./progress-watch.ts";
import { groups, seekingConsumer, shareGroup } from "./readers.ts";
import { runReadsToEnd } from "./reads-to-end.ts";
import { Supervisor } from "./supervisor.ts";
import { orderWriter, transactionalWriter } from "./writers.ts";

const FAULT_COUNT = 2;
const FAULT_MS_MIN = 120_000;
const FAULT_MS_MAX = 240_000;
/** Long enough for every program to start and to commit offsets. */
const WARM_UP_MS = 30_000;
const HEALTHY_MS_MAX = 30_000;
/** Longer than a session timeout and the permitted wait after it. */
const CATCH_UP_MS_MAX = 120_000;
/** A run that takes longer is reported as a hang. */
const RUN_MS_MAX = 1_200_000;
const POLL_MS = 1_000;

const config = {
  "replica.selector.class": "org.apache.kafka.common.replica.RackAwareReplicaSelector",
  // Fewer empty fetches make the run faster.
  "replica.fetch.wait.max.ms": 5_000,
};

interface LastingFaultsOptions extends Pick<SimulationOptions, "seed" | "logger" | "report"> {
  /** False turns off the clients' defense against these faults, so that the checks must fail. */
  readonly metadataCrossCheck?: boolean;
}

interface LastingFaultsResult extends SimulationResult {
  readonly longestWait: Wait | undefined;
}

/** Runs clients with default timeouts through broker faults that last for minutes. */
export async function simulateLastingFaults({
  seed,
  metadataCrossCheck = true,
  logger = silentLogger,
  report = () => {},
}: LastingFaultsOptions): Promise<LastingFaultsResult> {
  const ledger = new Ledger();
  const warn = (line: string): void => {
    ledger.onWarning(line);
    logger.warn(line);
  };
  const cluster = new SimulatedCluster(seed, { config, logger: { ...logger, warn } });
  const { clock } = cluster.sim;
  const progress = new ProgressWatch(clock);
  const world: World = {
    cluster,
    ledger,
    progress,
    metadataCrossCheck,
    report: (line) => report(`${Math.round(clock.monotonicMs())} ms: ${line}`),
  };

  let finalFindings: Findings = ["hang: the run did not end."];
  const run = async (): Promise<void> => {
    finalFindings = await runPrograms(world, seed).catch((error: unknown) => [messageOf(error)]);
  };
  await cluster.run(() => waitAtMost(clock, RUN_MS_MAX, run()));
  progress.stopAll();

  const [longestWait] = progress.longestWaits.toSorted((a, b) => b.durationMs - a.durationMs);
  if (longestWait !== undefined) report(`longest wait: ${describeWait(longestWait)}`);

  return {
    findings: [...cluster.failures, ...ledger.findings, ...progress.findings, ...finalFindings],
    simulatedMs: clock.monotonicMs(),
    longestWait,
  };
}

async function runPrograms(world: World, seed: number): Promise<Findings> {
  const { cluster, ledger, progress } = world;
  const random = cluster.sim.random.fork("programs");
  const group = pick(random, groups);
  const writers = [
    orderWriter("steady-writer", { restarts: false }),
    orderWriter("restarting-writer", { restarts: true }),
  ];
  const others = [
    group,
    pick(random, [seekingConsumer, shareGroup, transactionalWriter]),
    orderCounter(),
  ];

  await cluster.startAll();
  await createTopics(cluster, group);
  const start = (program: Program): Supervisor => {
    const supervisor = new Supervisor(world, program);
    supervisor.start();
    return supervisor;
  };
  const writerSupervisors = writers.map(start);
  const supervisors = [...writerSupervisors, ...[...others, totalsReader].map(start)];
  await cluster.sim.clock.after(WARM_UP_MS);

  ledger.hasCommits = true;
  for (const { name } of [...writers, ...others]) progress.start(name, PARTITIONS);
  const faultPhase = new AbortController();
  await Promise.all([
    injectFaults(world, seed).finally(() => faultPhase.abort()),
    runReadsToEnd(world, faultPhase.signal),
    ...supervisors.map((supervisor) => supervisor.restartUntil(faultPhase.signal)),
  ]);
  progress.stopAll();

  await Promise.all(writerSupervisors.map((supervisor) => supervisor.stop()));
  return checkFinalState(world, group);
}

async function createTopics(cluster: SimulatedCluster, group: Program): Promise<void> {
  await using kafka = cluster.kafka("judge");
  const topics = [orders, totals, invoices].map(({ name }) => ({
    name,
    numPartitions: PARTITIONS.length,
    replicationFactor: BROKERS.length,
  }));
  await kafka.admin().createTopics(topics);

  const offsets = PARTITIONS.map((partition) => ({ topic: orders.name, partition, offset: 0 }));
  await kafka.admin().alterConsumerGroupOffsets(group.name, offsets);
}

/**
 * Injects one fault at a time. All replicas are in sync when a fault begins, so every partition
 * keeps enough healthy ones.
 */
async function injectFaults({ cluster, report }: World, seed: number): Promise<void> {
  const { clock } = cluster.sim;
  const random = cluster.sim.random.fork("lasting faults");
  const names = Object.keys(brokerFaults) as BrokerFault[];

  for (let index = 0; index < FAULT_COUNT; index += 1) {
    await restorePreferredLeaders(cluster);
    await clock.after(random.integer(HEALTHY_MS_MAX));

    // Any four consecutive seeds cover all faults.
    const name = index === 0 ? names[seed % names.length]! : pick(random, names);
    const broker = pick(random, BROKERS);
    const durationMs = FAULT_MS_MIN + random.integer(FAULT_MS_MAX - FAULT_MS_MIN);
    report(`${name}: ${broker}`);
    await brokerFaults[name]({ cluster, random, broker, durationMs, report });
    report("healed");
  }
}

async function restorePreferredLeaders(cluster: SimulatedCluster): Promise<void> {
  const isInSync = (): boolean =>
    [...cluster.image.topics.all()].every(({ partitions }) =>
      [...partitions.values()].every(({ isr, replicas }) => isr.length === replicas.length),
    );
  while (!isInSync()) await cluster.sim.clock.after(POLL_MS);

  await using kafka = cluster.kafka("judge");
  await kafka.admin().electLeaders("preferred");
}

/** Waits until the group has read every order, and the streams application has counted it once. */
async function checkFinalState({ cluster, ledger }: World, group: Program): Promise<Findings> {
  const { clock } = cluster.sim;
  await restorePreferredLeaders(cluster);
  await using kafka = cluster.kafka("judge");
  const { counts, endOffsets } = await readOrders(kafka);

  const differences = (): Findings => [
    ...ledger.wrongCounts(counts),
    ...PARTITIONS.filter((each) => ledger.nextOffset(group.name, each) !== endOffsets[each]).map(
      (partition) => `unread records: ${group.name} is not at the end of partition ${partition}.`,
    ),
  ];
  const deadlineMs = clock.monotonicMs() + CATCH_UP_MS_MAX;
  while (differences().length > 0 && clock.monotonicMs() < deadlineMs) await clock.after(POLL_MS);
  return differences();
}

async function readOrders(
  kafka: Kafka,
): Promise<{ counts: Map<string, number>; endOffsets: number[] }> {
  const counts = new Map<string, number>();
  const endOffsets = PARTITIONS.map(() => 0);
  const consumer = kafka.consumer({ topics: [orders], autoOffsetReset: "earliest" });

  for await (const { key, partition, offset } of consumer.records({ until: "end" })) {
    counts.set(key!, (counts.get(key!) ?? 0) + 1);
    endOffsets[partition] = offset + 1;
  }
  return { counts, endOffsets };
}
