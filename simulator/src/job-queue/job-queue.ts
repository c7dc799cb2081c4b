import type { ListenerOptions } from "@naru/listener";
import { messageOf, silentLogger, waitAtMost } from "@naru/runtime";
import { SimulatedRandom } from "@naru/runtime/simulated";
import type { SimulationResult, SimulationOptions } from "../cluster-simulation.ts";
import { SimulatedCluster } from "../simulated-cluster.ts";
import { Deployment } from "./deployment.ts";
import { incidents, LATE_TOPIC, operations, type Episodes } from "./episodes.ts";
import { Ledger } from "./ledger.ts";

const EPISODE_COUNT = 4;
const SCHEDULE_MS_MAX = 3_600_000;
const RECOVERY_MS_MAX = 900_000;

const config = {
  "default.replication.factor": 3,
  "replica.fetch.wait.max.ms": 5_000,
  "auto.create.topics.enable": false,
  "offsets.topic.num.partitions": 1,
  "share.coordinator.state.topic.num.partitions": 2,
};
const retryableTopic = { attempts: 3, backoff: { delay: 2_000 } };
// With `latest`, a consumer group skips the first records of a new partition, as in Kafka.
const consumer = { autoOffsetReset: "earliest" } as const;

const variants = {
  "share group": { groupType: "share" },
  "share group with retry topics": { groupType: "share", retryableTopic },
  "consumer group": { consumer },
  "consumer group with retry topics": { consumer, retryableTopic },
} as const satisfies Record<string, ListenerOptions>;
type Variant = keyof typeof variants;

/** Runs the schedule of one seed on every kind of listener. */
export async function simulateJobQueues(options: SimulationOptions): Promise<SimulationResult> {
  const combined = { findings: [] as string[], simulatedMs: 0 };
  for (const variant of Object.keys(variants) as Variant[]) {
    options.report?.(variant);
    const { findings, simulatedMs } = await simulateJobQueue(variant, options);
    combined.findings.push(...findings.map((finding) => `${variant}: ${finding}`));
    combined.simulatedMs += simulatedMs;
  }
  return combined;
}

/** Runs listeners on three brokers through random episodes, and then accounts for every job. */
export async function simulateJobQueue(
  variant: Variant,
  options: SimulationOptions,
): Promise<SimulationResult> {
  const { seed, logger = silentLogger } = options;
  const random = new SimulatedRandom(seed);
  const ledger = new Ledger();
  const warn = (line: string): void => {
    ledger.onBrokerLog(line);
    logger.warn(line);
  };
  const cluster = new SimulatedCluster(seed, { config, logger: { ...logger, warn } });
  const { clock } = cluster.sim;
  const application = {
    cluster,
    clock,
    ledger,
    options: { groupId: "workers", concurrency: 1 + random.integer(4), ...variants[variant] },
    topics: ["jobs", LATE_TOPIC],
    isDatabaseDown: false,
    throwsHold: seed % 2 === 0,
  };
  const deployment = new Deployment(application, 1 + random.integer(5));
  deployment.partitionCounts.set("jobs", 1 + random.integer(3));
  let failure: string | undefined = "the schedule did not finish";
  const run = async (): Promise<void> => {
    failure = await runSchedule(deployment, options).then(() => undefined, messageOf);
  };
  await cluster.run(() => waitAtMost(clock, SCHEDULE_MS_MAX, run()));
  failure ??= cluster.failures[0];
  if (failure === undefined) ledger.runFinalChecks();
  else ledger.findings.add(failure);
  return { findings: [...ledger.findings], simulatedMs: clock.monotonicMs() };
}

async function runSchedule(
  deployment: Deployment,
  { seed, report }: SimulationOptions,
): Promise<void> {
  const { cluster, clock } = deployment.application;
  const runEpisodes = async (name: string, episodes: Episodes): Promise<void> => {
    const random = new SimulatedRandom(seed).fork(name);
    const entries = Object.entries(episodes);
    for (let index = 0; index < EPISODE_COUNT; index += 1) {
      const [title, episode] = entries[random.integer(entries.length)]!;
      await deployment.send(random, 5);
      await clock.after(random.integer(10_000));
      report?.(`  ${(clock.monotonicMs() / 1_000).toFixed(1)} s: ${title}`);
      await episode(deployment, random.fork(String(index)));
    }
  };
  await cluster.startAll();
  await deployment.ensurePartitions("jobs", deployment.partitionCounts.get("jobs")!);
  await Promise.all(deployment.workers.map((each) => each.start()));
  await Promise.all([runEpisodes("operations", operations), runEpisodes("incidents", incidents)]);
  await awaitRecovery(deployment);
}

/**
 * Waits until every job is accounted for. A job in a retry topic counts only once it is handled or
 * dead-lettered.
 */
async function awaitRecovery({ application, kafka, partitionCounts }: Deployment): Promise<void> {
  const { clock, ledger, options } = application;
  const deadlineMs = clock.monotonicMs() + RECOVERY_MS_MAX;
  const topics = Array.from(partitionCounts.keys(), (topic) => `${topic}-dlt`);
  const hasDeadLetters = options.retryableTopic !== undefined || options.groupType === "share";
  const deadLetters = hasDeadLetters ? kafka.consumer({ topics, ...consumer }) : undefined;
  while (ledger.unaccounted.length > 0 && clock.monotonicMs() < deadlineMs) {
    const records = await (deadLetters?.poll() ?? clock.after(1_000));
    for (const { value } of records ?? []) ledger.entries.get(String(value))!.isFinished = true;
  }
}
