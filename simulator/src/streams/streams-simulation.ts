import { isDeepStrictEqual } from "node:util";
import type { ConsumerRecord, Kafka } from "@naru/client";
import type { Logger, Random } from "@naru/runtime";
import type { StreamsOptions } from "@naru/streams";
import { BROKERS, SimulatedCluster } from "../simulated-cluster.ts";
import {
  PARTITION_COUNT,
  results,
  type Application,
  type Deployments,
  type SourceRecord,
} from "./application.ts";
import { StreamsMachine } from "./streams-machine.ts";
import { shop } from "./shop.ts";

interface FaultContext {
  readonly cluster: SimulatedCluster;
  readonly machine: StreamsMachine;
  readonly broker: string;
  readonly random: Random;
  /** Waits for a random fault duration. */
  readonly waitFaultDuration: () => Promise<void>;
}

interface SimulationOptions {
  readonly seed: number;
  readonly application?: Application;
  readonly report?: (line: string) => void;
  readonly logger?: Logger;
}

interface Run {
  readonly seed: number;
  readonly kafka: Kafka;
  readonly application: Application;
  readonly machines: readonly StreamsMachine[];
  readonly random: Random;
  readonly injectFault: () => Promise<void>;
  readonly log: (line: string) => void;
}

const INPUT_STEP_COUNT = 24;
const FAULT_COUNT = 5;
const CHANGES_PER_DEPLOYMENT_MAX = 4;
const SESSION_MS = 6_000;
/**
 * Processing takes no virtual time, so a task has a backlog during a commit only if it is waiting
 * for an empty partition. This wait is longer than most gaps between input records.
 */
const TASK_IDLE_MS = 4_000;
/** Timestamps are this far in the past, so that the last records can close every window. */
const INPUT_AGE_MS = 8 * 3_600_000;
const SETTLE_MS_MAX = 120_000;

const faults: Readonly<Record<string, (context: FaultContext) => Promise<void> | void>> = {
  "killed and started at once": ({ machine }) => machine.kill(),
  "power cut": async ({ machine, random, waitFaultDuration }) => {
    machine.kill();
    machine.files.losePower(() => random.integer(3));
    await waitFaultDuration();
  },
  leaves: ({ machine, waitFaultDuration }) => machine.close().then(waitFaultDuration),
  paused: async ({ cluster, machine, waitFaultDuration }) => {
    cluster.machine(machine.name).pause();
    await waitFaultDuration();
    cluster.machine(machine.name).resume();
  },
  "responses lost": async ({ cluster, machine, broker, waitFaultDuration }) => {
    cluster.sim.links.block(broker, machine.name);
    await waitFaultDuration();
    cluster.sim.links.cut(broker, machine.name);
  },
  "closed while cut off": async ({ cluster, machine }) => {
    cluster.sim.links.partition([machine.name], BROKERS);
    await machine.close();
  },
  "full disk": async ({ machine, waitFaultDuration }) => {
    machine.files.isFull = true;
    await waitFaultDuration();
    machine.files.isFull = false;
  },
  "broker killed": async ({ cluster, broker, waitFaultDuration }) => {
    cluster.kill(broker);
    await waitFaultDuration();
    await cluster.start(broker);
  },
};

/**
 * Runs a streams application on three brokers under random faults, and returns the invariant
 * violations.
 */
export async function simulateStreams({
  seed,
  application = shop,
  report = () => {},
  logger,
}: SimulationOptions): Promise<{ findings: string[]; simulatedMs: number }> {
  const cluster = new SimulatedCluster(seed, { ...(logger && { logger }) });
  const { clock, links } = cluster.sim;
  const random = cluster.sim.random.fork("streams");
  const pick = <Item>(items: readonly Item[]): Item => items[random.integer(items.length)]!;
  const options = optionsOf(seed, pick);
  const isExactlyOnce = options.processingGuarantee === "exactly_once_v2";
  const machines = ["m1", "m2", "m3"].map(
    (name) => new StreamsMachine(name, cluster, application, options),
  );
  const { deployments } = application;

  const log = (line: string): void => report(`${Math.round(clock.monotonicMs())} ms: ${line}`);
  const waitFaultDuration = () => clock.after(random.integer(pick([1_000, 2 * SESSION_MS])));
  const injectFault = async (): Promise<void> => {
    await clock.after(random.integer(4_000));
    const name = pick(Object.keys(faults));
    const machine = pick(machines);
    const broker = pick(BROKERS);
    log(`${name}: ${machine.name}, ${broker}`);
    await faults[name]!({ cluster, machine, broker, random, waitFaultDuration });
    links.heal();
    machine.start();
  };

  await cluster
    .run(async () => {
      await cluster.startAll();
      const kafka = cluster.kafka("customers");
      await kafka.admin().createTopics(
        [results.name, ...application.sourceTopics, ...(deployments?.otherTopics ?? [])].map(
          (name) => ({
            name,
            numPartitions: PARTITION_COUNT,
            replicationFactor: 3,
          }),
        ),
      );
      const run = { seed, kafka, application, machines, random, injectFault, log };
      const input = await (deployments ? runDeployments(run, deployments) : runFaults(run));
      const expected = application.expectedResults(input);
      await waitUntilCaughtUp(kafka, application, machines);
      const queriedCounts = await liveCounts(machines);
      await Promise.all(machines.map((machine) => machine.close()));
      cluster.failures.push(
        ...checkResults(await readAll(kafka, results.name), expected, { isExactlyOnce }),
      );
      cluster.failures.push(
        ...checkStores(await readAll(kafka, "shop-counts-changelog"), machines, queriedCounts),
      );
    })
    .catch((error: Error) => cluster.failures.push(String(error.stack)));
  return { findings: cluster.failures, simulatedMs: clock.monotonicMs() };
}

/** Injects faults while input is written, and returns the input. */
async function runFaults({
  kafka,
  application,
  machines,
  random,
  injectFault,
}: Run): Promise<SourceRecord[]> {
  const first = application.firstRecords?.(kafka.runtime.clock.nowMs() - INPUT_AGE_MS) ?? [];
  if (first.length > 0) {
    await kafka.producer().send(first);
    await waitUntilCaughtUp(kafka, application, machines);
    await machines[0]!.close();
  }

  for (const machine of machines.slice(1)) machine.start();
  const writing = write(
    kafka,
    application,
    random.fork("input"),
    (step) => step < INPUT_STEP_COUNT,
  );

  for (let remaining = FAULT_COUNT; remaining > 0; remaining -= 1) await injectFault();
  return [...first, ...(await writing)];
}

/** Rolls out each change while input is written, with faults, and returns the input. */
async function runDeployments(
  { kafka, application, machines, random, injectFault, log, seed }: Run,
  deployments: Deployments,
): Promise<SourceRecord[]> {
  const { clock } = kafka.runtime;
  const producer = kafka.producer();
  const first = application.firstRecords?.(clock.nowMs() - INPUT_AGE_MS) ?? [];
  const sourceTopics = application.sourceTopics.filter(
    (name) => !deployments.addedTopics.includes(name),
  );
  await producer.send(first);
  await waitUntilCaughtUp(kafka, { ...application, sourceTopics }, machines);

  const pending = [...deployments.changes];
  const isDeployed = () => machines.at(-1)!.changes.length === deployments.changes.length;
  const writing = write(kafka, application, random.fork("input"), () => !isDeployed());
  while (!isDeployed()) {
    const length = Math.min(pending.length, 1 + (seed % CHANGES_PER_DEPLOYMENT_MAX));
    const changes = Array.from(
      { length },
      () => pending.splice(random.integer(pending.length), 1)[0]!,
    );
    for (const machine of machines) {
      log(`deployment of ${changes.join(", ")}: ${machine.name}`);
      await machine.close();
      machine.changes = [...machine.changes, ...changes];
      machine.start();
      await clock.after(random.integer(4_000));
      if (random.integer(deployments.changes.length * machines.length) < FAULT_COUNT)
        await injectFault();
    }
  }

  const written = await writing;
  await waitUntilCaughtUp(kafka, application, machines);
  const finalRecords = deployments.lastRecords(clock.nowMs() - INPUT_AGE_MS);
  await producer.send(finalRecords);
  return [...first, ...written, ...finalRecords];
}

function optionsOf(seed: number, pick: <Item>(items: readonly Item[]) => Item): StreamsOptions {
  return {
    applicationId: "shop",
    processingGuarantee: seed % 3 === 0 ? "at_least_once" : "exactly_once_v2",
    topologyOptimization: pick(["none", "naru"]),
    commitIntervalMs: pick([300, 2_000]),
    statestoreCacheMaxBytes: pick([0, 300, 1_000_000]),
    maxTaskIdleMs: seed % 4 === 0 ? 0 : TASK_IDLE_MS,
    repartitionPurgeIntervalMs: 5_000,
    replicationFactor: 3,
    stateDir: "/state",
    consumer: { sessionTimeoutMs: SESSION_MS, heartbeatIntervalMs: 1_000 },
    producer: { requestTimeoutMs: 4_000 },
  };
}

async function write(
  kafka: Kafka,
  application: Application,
  random: Random,
  hasStep: (index: number) => boolean,
): Promise<SourceRecord[]> {
  const { clock } = kafka.runtime;
  const producer = kafka.producer();
  const written: SourceRecord[] = [];
  for (let index = 0; hasStep(index); index += 1) {
    await clock.after(random.integer(2_000));
    const records = application.records(random, index, clock.nowMs() - INPUT_AGE_MS + 3_000);
    await producer.send(records);
    written.push(...records);
  }
  return written;
}

/** Waits until the application has committed the end offsets of all its input topics. */
async function waitUntilCaughtUp(
  kafka: Kafka,
  { sourceTopics, repartitionCount }: Application,
  machines: readonly StreamsMachine[],
): Promise<void> {
  const admin = kafka.admin();
  for (let waitedMs = 0; waitedMs < SETTLE_MS_MAX; waitedMs += 2_000) {
    for (const machine of machines) machine.start();
    await kafka.runtime.clock.after(2_000);
    const committed = await admin.listConsumerGroupOffsets("shop");
    const ends = await admin.listOffsets(committed);
    const isDone =
      committed.length === (sourceTopics.length + repartitionCount) * PARTITION_COUNT &&
      ends.every(({ offset }, at) => offset === committed[at]!.offset);
    if (isDone && machines.every(({ streams }) => streams?.state() === "RUNNING")) return;
  }
  throw new Error(
    `the application has not caught up: ${machines.map(({ streams }) => `${streams?.state()} ${streams?.tasks().join()}`).join("; ")}`,
  );
}

async function liveCounts(machines: readonly StreamsMachine[]): Promise<Map<string, number>> {
  const rows = new Map<string, number>();
  for (const { streams } of machines)
    for await (const [item, count] of streams!.store<string, number>("counts").all())
      rows.set(item, count);
  return rows;
}

async function readAll(kafka: Kafka, topic: string): Promise<ConsumerRecord[]> {
  await using consumer = kafka.consumer({
    topics: [topic],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  const ends = await kafka
    .admin()
    .listOffsets(Array.from({ length: PARTITION_COUNT }, (_, partition) => ({ topic, partition })));
  const records: ConsumerRecord[] = [];
  // Reads up to the high watermarks, because a killed instance's open transaction may still hold
  // back the last stable offset.
  while (
    consumer.assignment().length === 0 ||
    ends.some((end) => (consumer.position(end) ?? -1) < end.offset)
  ) {
    records.push(...(await consumer.poll({ timeoutMs: 200 })));
  }
  return records;
}

function checkResults(
  records: readonly ConsumerRecord[],
  expected: ReadonlyMap<string | null, string | null>,
  { isExactlyOnce }: { isExactlyOnce: boolean },
): string[] {
  const found = Map.groupBy(records, ({ key }) => String(key));
  return [...new Set([...found.keys(), ...expected.keys()])].flatMap((key) => {
    const kind = key!.split(" ")[0];
    const expectedValue = expected.get(key);
    const values = (found.get(key!) ?? []).map(({ value }) => String(value));
    const finding = `result ${key}: found ${values.join()}, expected ${expectedValue}`;
    if (kind === "row") {
      // With at-least-once, a replay through the record cache can omit a deletion, as in Java.
      const isCorrect =
        (values.at(-1) ?? "null") === String(expectedValue) ||
        (!isExactlyOnce && expectedValue === null);
      return isCorrect ? [] : finding;
    }
    const meetsExactlyOnce =
      values.at(-1) === expectedValue &&
      (values.length === 1 || kind === "count" || kind === "total");
    // A duplicated table update is added and subtracted twice, so the total has no lower bound.
    const meetsAtLeastOnce = values.some(
      (value) =>
        kind === "total" || value === expectedValue || Number(value) > Number(expectedValue),
    );
    return (isExactlyOnce ? meetsExactlyOnce : meetsAtLeastOnce) ? [] : finding;
  });
}

/**
 * Checks that queries reflect the whole changelog, and that each store file matches it up to the
 * file's checkpoint.
 */
function checkStores(
  changelog: readonly ConsumerRecord[],
  machines: readonly StreamsMachine[],
  queriedCounts: ReadonlyMap<string, number>,
): string[] {
  const differences = (
    subject: string,
    rows: ReadonlyMap<string, number>,
    records: readonly ConsumerRecord[],
  ): string[] => {
    const changelogRows = new Map(
      records.map(({ key, value }) => [String(key), value!.readUInt32BE(4)]),
    );
    return isDeepStrictEqual(rows, changelogRows)
      ? []
      : [
          `${subject} differs from its changelog: ${[...rows].join(" ")}, expected ${[...changelogRows].join(" ")}`,
        ];
  };
  const fileFindings = machines.flatMap(({ name, files }) =>
    files.paths
      .filter((path) => path.endsWith("/counts.sqlite"))
      .flatMap((path) => {
        const file = files.open(path);
        const rows = new Map(
          Array.from(file.range({ from: "" }), ({ key, value }) => [
            key,
            Buffer.from(value, "latin1").readUInt32BE(4),
          ]),
        );
        return differences(
          `${name}:${path}`,
          rows,
          changelog.filter(
            ({ partition, offset }) => offset < (file.checkpoint?.offsets[partition] ?? 0),
          ),
        );
      }),
  );
  return [...differences("the queried store", queriedCounts, changelog), ...fileFindings];
}
