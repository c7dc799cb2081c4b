import { messageOf, type Logger } from "@naru/runtime";
import type { Findings } from "./checkers.ts";
import { simulateHiddenDamage } from "./hidden-damage-simulation.ts";
import { MembershipWatch } from "./membership-watch.ts";
import { injectRandomFaults, shuffledBrokers } from "./nemesis.ts";
import { runReassignments } from "./operator.ts";
import { differingReplicas } from "./replica-logs.ts";
import { BROKERS, CONTROLLER, SimulatedCluster } from "./simulated-cluster.ts";
import { CommitWorkload } from "./workloads/commits.ts";
import { FailedSends } from "./workloads/failed-sends.ts";
import { ShareGroupWorkload } from "./workloads/jobs.ts";
import { NumbersWorkload } from "./workloads/numbers.ts";
import { CompactionWorkload } from "./workloads/prices.ts";
import { TransactionWorkload } from "./workloads/transfers.ts";
import {
  PARTITIONS,
  longTimeouts,
  type WorkloadContext,
  type Workload,
} from "./workloads/workload.ts";

const FAULT_PHASE_MS = 120_000;
/**
 * Time that the workloads have to finish after the last fault. Unfinished work counts as missing.
 */
const RECOVERY_PHASE_MS = 240_000;
/** A run that takes longer is reported as a hang. */
const RUN_MS_MAX = 1_800_000;
/** Longer than the broker session timeout, and than the time to write transaction markers. */
const SETTLE_MS = 12_000;
const INTERNAL_TOPICS = ["__consumer_offsets", "__transaction_state"];
/** Topics whose replicas are compared on disk. */
const COMPARED_TOPICS = ["numbers", "copies", "transfers", ...INTERNAL_TOPICS];
const FOLLOWER_FETCH_CONFIG = {
  "replica.selector.class": "org.apache.kafka.common.replica.RackAwareReplicaSelector",
};

/** Forces background writes, because the workloads' records are below the default threshold. */
const BACKGROUND_WRITES = { "naru.background.write.min.bytes": "0" };

export interface SimulationOptions extends Pick<WorkloadContext, "faults"> {
  readonly seed: number;
  /** Runs the usual workloads in the seeds that would test undetectable damage. */
  readonly skipsHiddenDamage?: boolean;
  /** Whether the share group workload runs. Default: true. */
  readonly hasShareGroup?: boolean;
  readonly logger?: Logger;
  readonly config?: Readonly<Record<string, string>>;
  /** Receives a timestamped line for each injected fault and other notable event. */
  readonly report?: (line: string) => void;
}

export interface SimulationResult {
  /** The invariant violations. */
  readonly findings: Findings;
  /** The simulated duration of the run. */
  readonly simulatedMs: number;
}

/**
 * Runs a cluster and its workloads under random faults. Then heals all faults, waits for the
 * workloads to finish, and checks the invariants.
 */
export async function simulateCluster({
  seed,
  skipsHiddenDamage,
  hasShareGroup = true,
  logger,
  config = {},
  faults,
  report = () => {},
}: SimulationOptions): Promise<SimulationResult> {
  // In every third run, replicas are reassigned and consumers fetch from the broker in their rack.
  const hasMoves = seed % 3 === 1;
  const cluster = new SimulatedCluster(seed, {
    config: {
      ...(hasMoves && FOLLOWER_FETCH_CONFIG),
      ...(seed % 5 < 2 && BACKGROUND_WRITES),
      ...config,
    },
    ...(logger && { logger }),
  });
  const { clock } = cluster.sim;
  const testsHiddenDamage = !skipsHiddenDamage && faults === undefined && seed % 30 === 29;
  const run = testsHiddenDamage
    ? simulateHiddenDamage(cluster)
    : runWorkloads(cluster, {
        hasMoves,
        hasShareGroup,
        hasFailedSends: seed % 3 === 2,
        cancelsMoves: hasMoves && faults === undefined && seed % 9 !== 4,
        faults,
        report: (line) => report(`${Math.round(clock.monotonicMs())} ms: ${line}`),
      });
  const hang = clock.after(RUN_MS_MAX).then(() => ["hang: the run did not end."]);
  const findings = await cluster.sim
    .run(Promise.race([run, hang]))
    .catch((error: unknown) => [String(error)]);
  return { findings: [...cluster.failures, ...findings], simulatedMs: clock.monotonicMs() };
}

async function runWorkloads(
  cluster: SimulatedCluster,
  {
    hasMoves,
    hasShareGroup,
    hasFailedSends,
    ...options
  }: Pick<WorkloadContext, "report" | "faults" | "cancelsMoves"> &
    Record<"hasMoves" | "hasShareGroup" | "hasFailedSends", boolean>,
): Promise<Findings> {
  const { clock } = cluster.sim;
  const faultPhase = new AbortController();
  const deadline = new AbortController();
  const stopWatching = new AbortController();
  const context = {
    ...options,
    cluster,
    faultsEnded: faultPhase.signal,
    deadline: deadline.signal,
  };
  await cluster.startAll();
  const numbers = new NumbersWorkload(context);
  const workloads: Workload[] = [
    numbers,
    new TransactionWorkload(context),
    new CommitWorkload(context),
    new CompactionWorkload(context),
    ...(hasShareGroup ? [new ShareGroupWorkload(context)] : []),
    ...(hasFailedSends && context.faults === undefined ? [new FailedSends(context)] : []),
  ];
  const topics = workloads.flatMap((workload) => workload.topics);
  const kafka = cluster.kafka("judge", longTimeouts);
  for (const topic of topics) {
    await kafka
      .admin()
      .createTopic({ numPartitions: PARTITIONS.length, replicationFactor: 3, ...topic });
  }
  for (const workload of workloads) await workload.prepare?.(kafka);
  const membership = new MembershipWatch(cluster);
  void membership.watch(stopWatching.signal);
  const injectFaults = async (): Promise<void> => {
    await injectRandomFaults(context, {
      durationMs: FAULT_PHASE_MS,
      acknowledgement: () => numbers.acknowledgement,
      membership,
    });
    faultPhase.abort();
    clock.schedule(RECOVERY_PHASE_MS, () => deadline.abort());
  };
  const internal = hasShareGroup ? [...INTERNAL_TOPICS, "__share_group_state"] : INTERNAL_TOPICS;
  const moves = hasMoves
    ? [runReassignments(context, [...topics, ...internal.map((name) => ({ name }))])]
    : [];
  await Promise.all([injectFaults(), ...moves, ...workloads.map((workload) => workload.run())]);
  await cluster.startAll();
  await cluster.waitUntilInSync(kafka, [
    ...new Set([...topics.map(({ name }) => name), ...COMPARED_TOPICS]),
  ]);

  const busyLoops = await cluster.requestRates.busyLoops(SETTLE_MS);
  if (busyLoops.length > 0) return [...membership.findings, ...busyLoops];

  await silenceController(cluster, membership);
  stopWatching.abort();
  const { findings } = membership;
  for (const workload of workloads) findings.push(...(await workload.check(kafka)));
  await kafka.close();
  findings.push(...(await differingReplicas(cluster, COMPARED_TOPICS)));
  return findings.length > 0 ? findings : verifyEachLeader(context, numbers);
}

/** Checks that silent connections to the controller fence no broker of a healthy cluster. */
function silenceController({ sim }: SimulatedCluster, membership: MembershipWatch): Promise<void> {
  membership.mayFenceUntilMs = 0;
  for (const name of BROKERS) sim.links.silence(name, CONTROLLER);
  return sim.clock.after(SETTLE_MS);
}

/**
 * Verifies the log with each broker as the only leader in turn. In between, all machines lose power
 * one by one. The first two to fail must then recover without the last leader.
 */
async function verifyEachLeader(
  { cluster, report }: WorkloadContext,
  numbers: NumbersWorkload,
): Promise<Findings> {
  const { clock, random } = cluster.sim;
  const [first, second, last] = shuffledBrokers(random);
  const findings: Findings = [];
  const readFrom = async (name: string): Promise<void> => {
    report(`last read from ${name}`);
    await using kafka = cluster.kafka("judge", { bootstrapServers: `${name}:9092` });
    const read = numbers
      .checkLog(kafka)
      .catch((error: unknown) => [`unavailable: ${messageOf(error)}`]);
    const timedOut = clock
      .after(RECOVERY_PHASE_MS)
      .then(() => [`unavailable: ${name} does not serve.`]);
    findings.push(...(await Promise.race([read, timedOut])));
  };
  const losePower = async (name: string): Promise<void> => {
    cluster.losePower(name);
    await clock.after(SETTLE_MS);
  };
  await losePower(first);
  await losePower(second);
  await readFrom(last);
  await losePower(last);
  await losePower(CONTROLLER);
  await Promise.all([CONTROLLER, first, second].map((name) => cluster.start(name)));
  await readFrom(second);
  await clock.after(SETTLE_MS);
  await cluster.stop(second);
  await readFrom(first);
  await cluster.close();
  return findings;
}
