import { messageOf, silentLogger, waitAtMost } from "@naru/runtime";
import { SimulatedRandom } from "@naru/runtime/simulated";
import type { SimulationOptions, SimulationResult } from "../cluster-simulation.ts";
import { CONTROLLER, SimulatedCluster } from "../simulated-cluster.ts";
import { longTimeouts } from "../workloads/workload.ts";
import { Audit } from "./audit.ts";
import { GroupWorkload, OFFSETS_RETENTION_MS } from "./group-workload.ts";
import { runIncident } from "./incidents.ts";
import {
  idempotenceWorkload,
  PRODUCER_ID_EXPIRATION_MS,
  TRANSACTIONAL_ID_EXPIRATION_MS,
  transactionalIdWorkload,
} from "./producer-workloads.ts";
import {
  BROKER_IDS,
  CHECK_INTERVAL_MS,
  HOUR_MS,
  runningBrokers,
  SETTLE_MS,
  type RetentionWorkload,
  type Scenario,
} from "./scenario.ts";
import { shareWorkload } from "./share-workload.ts";
import { topicPlans } from "./topic-plans.ts";
import { TopicWorkload, TRANSACTION_TIMEOUT_MS } from "./topic-workload.ts";

const DURATION_MS = 4 * 7 * 24 * HOUR_MS;
const JUMP_MS_MAX = 31 * HOUR_MS;
/** The limit of a run on the monotonic clock, which does not jump. */
const RUN_MS_MAX = HOUR_MS;

const latencies = { diskLatencyMsMax: 2, networkLatencyMsMax: 3 };
const config = {
  "offsets.retention.minutes": OFFSETS_RETENTION_MS / 60_000,
  "producer.id.expiration.ms": PRODUCER_ID_EXPIRATION_MS,
  "transactional.id.expiration.ms": TRANSACTIONAL_ID_EXPIRATION_MS,
  "transaction.max.timeout.ms": TRANSACTION_TIMEOUT_MS,
  // This default must apply neither to topics that override it nor to the coordinators' topics.
  "log.retention.ms": 19 * HOUR_MS,

  // The coordinators and the controller must restore their state from compacted and pruned logs.
  "log.roll.ms": 43 * HOUR_MS,
  "log.cleaner.min.cleanable.ratio": 0,
  "metadata.log.segment.ms": 23 * HOUR_MS,
  "metadata.max.retention.ms": 41 * HOUR_MS,

  "log.retention.check.interval.ms": CHECK_INTERVAL_MS,
  "log.cleaner.backoff.ms": CHECK_INTERVAL_MS,
  "log.segment.delete.delay.ms": CHECK_INTERVAL_MS,
  "offsets.retention.check.interval.ms": CHECK_INTERVAL_MS,
  "producer.id.expiration.check.interval.ms": CHECK_INTERVAL_MS,
  "transaction.remove.expired.transaction.cleanup.interval.ms": CHECK_INTERVAL_MS,

  // One batch per fetch. As in Kafka, a follower can put a whole response into one segment, which
  // would then span more than segment.ms.
  "replica.fetch.max.bytes": 1,

  "auto.create.topics.enable": false,
  "auto.leader.rebalance.enable": false,
  "replica.fetch.wait.max.ms": 2_000,
  "offsets.topic.num.partitions": 1,
  "transaction.state.log.num.partitions": 1,
  "share.coordinator.state.topic.num.partitions": 1,
};

export interface RetentionResult extends SimulationResult {
  /** The rules of the model that applied to nothing in this run. */
  readonly unusedRules: ReadonlySet<string>;
}

/** Runs a cluster for four weeks, or until it loses or fails to delete something. */
export async function simulateRetention(options: SimulationOptions): Promise<RetentionResult> {
  const { seed, logger = silentLogger } = options;
  const cluster = new SimulatedCluster(seed, { config, logger, latencies });
  const { clock } = cluster.sim;
  const startMs = clock.nowMs();
  const hours = (): string => ((clock.nowMs() - startMs) / HOUR_MS).toFixed(1);
  const scenario: Scenario = {
    cluster,
    clock,
    kafka: cluster.kafka("app", longTimeouts),
    random: new SimulatedRandom(seed),
    audit: new Audit(),
    report: (line) => options.report?.(`${hours()} h: ${line}`),
  };

  let failures = ["the run did not finish"];
  const run = async (): Promise<void> => {
    failures = await runRounds(scenario).then(
      () => [],
      (error: unknown) => [messageOf(error)],
    );
  };
  await cluster.run(() => waitAtMost(clock, RUN_MS_MAX, run()));

  const { findings, unusedRules } = scenario.audit;
  return {
    findings: [...cluster.failures, ...findings, ...failures].map(
      (each) => `${hours()} h: ${each}`,
    ),
    simulatedMs: clock.nowMs() - startMs,
    unusedRules,
  };
}

async function runRounds(scenario: Scenario): Promise<void> {
  const { cluster, clock, random, audit } = scenario;
  const workloads = workloadsOf(scenario);
  const runPhase = (phase: "prepare" | "act" | "endTransaction"): Promise<unknown> =>
    Promise.all(workloads.map(async (workload) => await workload[phase]?.()));

  await cluster.start(CONTROLLER);
  await Promise.all(BROKER_IDS.map((id) => cluster.start(`b${id}`)));
  await runPhase("prepare");
  await clock.after(SETTLE_MS);

  const endMs = clock.nowMs() + DURATION_MS;
  while (clock.nowMs() < endMs && audit.findings.length === 0) {
    await runPhase("act");
    const hasIncident = random.integer(2) === 0;
    const copiedMs = hasIncident ? await runIncident(scenario) : undefined;

    cluster.sim.clock.jumpWall(random.integer(JUMP_MS_MAX));
    await runPhase("endTransaction");
    await clock.after(SETTLE_MS);

    const isDisrupted = hasIncident || runningBrokers(scenario).length < BROKER_IDS.length;
    await Promise.all(workloads.map((workload) => workload.check({ isDisrupted, copiedMs })));
  }
}

function workloadsOf(scenario: Scenario): RetentionWorkload[] {
  // With its own random stream, a workload's actions do not depend on the timing of the others.
  const fork = (name: string): Scenario => ({ ...scenario, random: scenario.random.fork(name) });
  const groupKinds = ["classic", "consumer", "standalone"] as const;

  return [
    ...topicPlans.map((plan) => new TopicWorkload(fork(plan.name), plan)),
    ...groupKinds.map((kind) => new GroupWorkload(fork(kind), kind)),
    shareWorkload(fork("share groups")),
    idempotenceWorkload(scenario),
    transactionalIdWorkload(fork("transactional ids")),
  ];
}
