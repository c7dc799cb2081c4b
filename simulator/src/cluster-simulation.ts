import { messageOf, type Logger } from "@naru/runtime";
import type { Findings } from "./checkers.ts";
import { simulateHiddenDamage } from "./hidden-damage-simulation.ts";
import { MembershipWatch } from "./membership-watch.ts";
import { nemesis, shuffledBrokers } from "./nemesis.ts";
import { operator } from "./operator.ts";
import { differingReplicas } from "./replica-logs.ts";
import { BROKERS, CONTROLLER, SimulatedCluster } from "./simulated-cluster.ts";
import { Commits } from "./workloads/commits.ts";
import { FailedSends } from "./workloads/failed-sends.ts";
import { Jobs } from "./workloads/jobs.ts";
import { Numbers } from "./workloads/numbers.ts";
import { Prices } from "./workloads/prices.ts";
import { Transfers } from "./workloads/transfers.ts";
import { PARTITIONS, patient, type Stage, type Workload } from "./workloads/workload.ts";

const FAULTS_MS = 120_000;
/**
 * Time that the workloads have to finish after the last fault. Unfinished work counts as missing.
 */
const CALM_MS = 240_000;
/** A run that takes longer is reported as a hang. */
const RUN_MS_MAX = 1_800_000;
/** Longer than the broker session timeout, and than the time to write transaction markers. */
const SETTLE_MS = 12_000;
const INTERNAL = ["__consumer_offsets", "__transaction_state"];
/** Topics whose replicas are compared on disk. */
const COMPARED = ["numbers", "copies", "transfers", ...INTERNAL];
const NEAREST = {
  "replica.selector.class": "org.apache.kafka.common.replica.RackAwareReplicaSelector",
};

/** Forces background writes, because the workloads' records are below the default threshold. */
const BACKGROUND_WRITES = { "naru.background.write.min.bytes": "0" };

export interface SimulationOptions extends Pick<Stage, "faults"> {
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
    config: { ...(hasMoves && NEAREST), ...(seed % 5 < 2 && BACKGROUND_WRITES), ...config },
    ...(logger && { logger }),
  });
  const { clock } = cluster.sim;
  const isHidden = !skipsHiddenDamage && faults === undefined && seed % 30 === 29;
  const run = isHidden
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
    ...stageOptions
  }: Pick<Stage, "report" | "faults" | "cancelsMoves"> &
    Record<"hasMoves" | "hasShareGroup" | "hasFailedSends", boolean>,
): Promise<Findings> {
  const { clock } = cluster.sim;
  const calm = new AbortController();
  const over = new AbortController();
  const settled = new AbortController();
  const stage = { ...stageOptions, cluster, faultsEnded: calm.signal, over: over.signal };
  await cluster.startAll();
  const numbers = new Numbers(stage);
  const workloads: Workload[] = [
    numbers,
    new Transfers(stage),
    new Commits(stage),
    new Prices(stage),
    ...(hasShareGroup ? [new Jobs(stage)] : []),
    ...(hasFailedSends && stage.faults === undefined ? [new FailedSends(stage)] : []),
  ];
  const topics = workloads.flatMap((workload) => workload.topics);
  const kafka = cluster.kafka("judge", patient);
  for (const topic of topics) {
    await kafka
      .admin()
      .createTopic({ numPartitions: PARTITIONS.length, replicationFactor: 3, ...topic });
  }
  for (const workload of workloads) await workload.prepare?.(kafka);
  const membership = new MembershipWatch(cluster);
  void membership.watch(settled.signal);
  const injectFaults = async (): Promise<void> => {
    await nemesis(stage, {
      forMs: FAULTS_MS,
      acknowledgement: () => numbers.acknowledgement,
      membership,
    });
    calm.abort();
    clock.schedule(CALM_MS, () => over.abort());
  };
  const internal = hasShareGroup ? [...INTERNAL, "__share_group_state"] : INTERNAL;
  const moves = hasMoves
    ? [operator(stage, [...topics, ...internal.map((name) => ({ name }))])]
    : [];
  await Promise.all([injectFaults(), ...moves, ...workloads.map((workload) => workload.run())]);
  await cluster.startAll();
  await cluster.inSync(kafka, [...new Set([...topics.map(({ name }) => name), ...COMPARED])]);

  const busyLoops = await cluster.requestRates.busyLoops(SETTLE_MS);
  if (busyLoops.length > 0) return [...membership.findings, ...busyLoops];

  await silenceController(cluster, membership);
  settled.abort();
  const { findings } = membership;
  for (const workload of workloads) findings.push(...(await workload.check(kafka)));
  await kafka.close();
  findings.push(...(await differingReplicas(cluster, COMPARED)));
  return findings.length > 0 ? findings : lastReads(stage, numbers);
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
async function lastReads({ cluster, report }: Stage, numbers: Numbers): Promise<Findings> {
  const { clock, random } = cluster.sim;
  const [first, second, last] = shuffledBrokers(random);
  const findings: Findings = [];
  const readFrom = async (name: string): Promise<void> => {
    report(`last read from ${name}`);
    await using kafka = cluster.kafka("judge", { bootstrapServers: `${name}:9092` });
    const read = numbers
      .checkLog(kafka)
      .catch((error: unknown) => [`unavailable: ${messageOf(error)}`]);
    const late = clock.after(CALM_MS).then(() => [`unavailable: ${name} does not serve.`]);
    findings.push(...(await Promise.race([read, late])));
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
