/**
 * Hands a partition over between group members while its old leader has a network fault.
 *
 *   0 s      The fault begins. The survivors elect a new leader after about 9 s.
 *   to 45 s  Each first member leaves as soon as it has processed records of the new leader.
 *            The streams application restarts in the same way.
 *   57 s     The consumers' clients send to a new topic, which refreshes their metadata.
 *   60 s     The fault ends. A request that was sent to the old leader may still get a response.
 */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { Kafka } from "@naru/client";
import { eventually, untilInSync } from "@naru/harness/brokers/mixed-nodes";
import type { TargetName } from "@naru/harness/brokers/target";
import { NamespacedCluster } from "@naru/harness/network/namespaced-cluster";
import { until } from "@naru/harness/waiting";
import type { Ledger } from "../cluster/ledger.ts";
import type { Fault } from "./faults.ts";
import { type GroupOptions, HandoverGroup } from "./handover-group.ts";
import { type Delivery, findCountProblems, findLogProblems } from "./history.ts";
import {
  deliveryOf,
  INPUT,
  JavaMembers,
  type ReaderOptions,
  startConsumer,
  startCopier,
  startListener,
} from "./members.ts";
import { COUNTS_TOPIC, StreamsCounter } from "./streams-counter.ts";
import { Writer } from "./writer.ts";

const HANDOVER_LIMIT_MS = 45_000;
const REFRESH_MS = 57_000;
const FAULT_MS = 60_000;
/** Records that a first member processes beyond the election, before it leaves. */
const NEW_RECORD_COUNT = 10;
const CATCH_UP_LIMIT_MS = 90_000;
const OTHER_TOPIC = "audit";

export interface ScenarioOptions extends ReaderOptions {
  readonly target: TargetName;
  readonly fault: Fault;
  readonly acks: "all" | 1;
  /** Receives the measurements. */
  readonly note: (line: string) => void;
}

type Reader = HandoverGroup | StreamsCounter;

/** A cluster and the clients that run on it. */
interface Workload {
  readonly cluster: NamespacedCluster;
  readonly writer: Writer;
  readonly groups: readonly HandoverGroup[];
  readonly counter: StreamsCounter;
}

/** Runs the clients through one fault on a new cluster, and returns the violated guarantees. */
export async function runScenario(options: ScenarioOptions): Promise<string[]> {
  const { target, acks, note } = options;

  await using stack = new AsyncDisposableStack();
  const cluster = await NamespacedCluster.start(stack, target);
  const groups = await createGroups(stack, cluster, options);
  const counter = stack.use(await StreamsCounter.create(cluster, options));
  const writer = stack.use(new Writer(cluster.bootstrap, acks));
  const workload = { cluster, writer, groups, counter };
  await startReaders(workload);

  const faultTimeMs = performance.now();
  await handOverDuringFault(workload, options);

  await using kafka = cluster.observer();
  await untilInSync(kafka.admin());
  const lastValue = await writer.finish();
  await Promise.all(
    [...groups, counter].map(async (reader) => {
      await untilProcessed(reader, lastValue, CATCH_UP_LIMIT_MS);
      await reader[Symbol.asyncDispose]();
    }),
  );

  for (const line of summarize(groups, faultTimeMs)) note(line);
  return await findProblems(kafka, workload, faultTimeMs);
}

async function handOverDuringFault(
  { cluster, writer, groups, counter }: Workload,
  { fault, trace }: ScenarioOptions,
): Promise<void> {
  const startMs = performance.now();
  const remainingMs = (sinceStartMs: number): number => startMs + sinceStartMs - performance.now();

  trace(`the fault of ${cluster.victim.host.address} begins`);
  await fault.inject(cluster);
  await cluster.untilElected(INPUT.topic);
  trace("a new leader is elected");

  await using kafka = cluster.observer();
  const newValue = writer.lastSentValue + NEW_RECORD_COUNT;
  const untilOnNewLeader = (reader: Reader): Promise<void> =>
    untilProcessed(reader, newValue, remainingMs(HANDOVER_LIMIT_MS));

  await Promise.all([
    ...groups.map((group) => untilOnNewLeader(group).then(() => group.handOver(kafka.admin()))),
    untilOnNewLeader(counter).then(() => counter.start("second")),
    sleep(remainingMs(REFRESH_MS)).then(() => refreshConsumers(groups)),
    sleep(remainingMs(FAULT_MS)).then(async () => {
      assert.ok(await cluster.isVictimFenced(), "the fault ended early, so nothing was tested");
      await fault.end(cluster);
      trace("the fault has ended");
    }),
  ]);
}

/** Creates a group for each client, protocol and placement of the coordinator, and its topics. */
async function createGroups(
  stack: AsyncDisposableStack,
  cluster: NamespacedCluster,
  { metadataCrossCheck, trace }: ReaderOptions,
): Promise<HandoverGroup[]> {
  const java = stack.use(new JavaMembers());
  const clients: Pick<GroupOptions, "client" | "startMember">[] = [
    { client: "consumer", startMember: startConsumer },
    { client: "listener", startMember: startListener },
    { client: "copier", startMember: startCopier },
    { client: "java", startMember: (options) => java.start(options) },
  ];

  const groups: HandoverGroup[] = [];
  for (const client of clients)
    for (const groupProtocol of ["classic", "consumer"] as const)
      for (const coordinator of ["survivor", "victim"] as const) {
        const options = { ...client, groupProtocol, coordinator, metadataCrossCheck, trace };
        groups.push(stack.use(await HandoverGroup.create(cluster, options)));
      }

  const copiers = groups.filter(({ options }) => options.client === "copier");
  await cluster.createTopics([INPUT.topic, OTHER_TOPIC, ...copiers.map(({ id }) => id)]);
  return groups;
}

/** Starts the members, and waits until each first member owns the partition in a group of two. */
async function startReaders({ cluster, groups, counter }: Workload): Promise<void> {
  await using kafka = cluster.observer();
  const admin = kafka.admin();

  await counter.start("first");
  for (const group of groups) {
    await admin.alterConsumerGroupOffsets(group.id, [{ ...INPUT, offset: 0 }]);
    await group.start("first");
  }
  await eventually("a record in every group", () => {
    for (const group of groups) assert.ok(group.lastValue > 0, group.label);
    assert.ok(counter.lastValue > 0, "streams");
  });

  for (const group of groups) await group.start("second");
  await eventually("two members in every group", async () => {
    const described = await admin.describeConsumerGroups(groups.map(({ id }) => id));
    for (const { groupId, groupState, members } of described)
      assert.ok(groupState === "Stable" && members.length === 2, groupId);
  });

  await untilInSync(admin);
  for (const { takeoverTimeMs, label } of groups)
    assert.equal(takeoverTimeMs, undefined, `${label}: the partition moved before the fault`);
}

/** Waits until a reader has processed a value. The audit reports the effect of a timeout. */
async function untilProcessed(reader: Reader, value: number, limitMs: number): Promise<void> {
  await until(`record ${value}`, limitMs, () => reader.lastValue >= value || undefined).catch(
    () => {},
  );
}

/** After this refresh, a wrong reset uses the new leader's end offset, and so skips records. */
async function refreshConsumers(groups: readonly HandoverGroup[]): Promise<void> {
  const consumers = groups.filter(({ options }) => options.client === "consumer");
  const record = { topic: OTHER_TOPIC, value: "refresh" };
  await Promise.all(consumers.map(({ members }) => members.second!.kafka!.producer().send(record)));
}

/** Returns the takeover times and repeated records of the groups, in a line for each client. */
function summarize(groups: readonly HandoverGroup[], faultTimeMs: number): string[] {
  return Array.from(
    Map.groupBy(groups, ({ options }) => options.client),
    ([client, ofClient]) => {
      const seconds = ofClient.map(({ takeoverTimeMs = Infinity }) =>
        Math.round((takeoverTimeMs - faultTimeMs) / 1_000),
      );
      const repeated = ofClient.map(({ history }) => history.repeatedCount);
      return `${client} groups: taken over after ${seconds.join(", ")} s, with ${repeated.join(", ")} records repeated`;
    },
  );
}

async function findProblems(
  kafka: Kafka,
  { writer, groups, counter }: Workload,
  faultTimeMs: number,
): Promise<string[]> {
  const problems: string[] = [];
  const add = (subject: string, found: readonly string[]): void =>
    void problems.push(...found.map((each) => `${subject}: ${each}`));

  const log = await readCommitted(kafka, INPUT.topic);
  add("the log", await findLogProblems(writer.ledger, log));

  const counts = await readCommitted(kafka, COUNTS_TOPIC);
  add("streams", [...findCountProblems(log, counts), ...counter.errors]);

  for (const group of groups) {
    add(group.label, await findGroupProblems(kafka, group, writer.ledger));

    // Java's consumer may wait for the old leader until the fault ends.
    const isLate = (group.takeoverTimeMs ?? Infinity) > faultTimeMs + FAULT_MS;
    if (isLate && group.options.client !== "java")
      add(group.label, ["the second member processed nothing during the fault"]);
  }
  return problems;
}

async function findGroupProblems(
  kafka: Kafka,
  group: HandoverGroup,
  ledger: Ledger,
): Promise<string[]> {
  const problems = await group.history.findProblems(ledger);
  if (group.options.client !== "copier") return problems;

  const outputProblems = await findLogProblems(ledger, await readCommitted(kafka, group.id));
  return [...problems, ...outputProblems.map((each) => `${each} in the output`)];
}

/** Returns the committed records of a topic, once no transaction on it is open. */
async function readCommitted(kafka: Kafka, topic: string): Promise<Delivery[]> {
  await eventually(`the end of the transactions on ${topic}`, async () => {
    const [state] = await kafka.admin().describeProducers([{ topic, partition: 0 }]);
    for (const producer of state!.producers)
      assert.equal(producer.transactionStartOffset, undefined);
  });

  await using consumer = kafka.consumer({
    topics: [topic],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });

  const records: Delivery[] = [];
  for await (const record of consumer.records({ until: "end" })) records.push(deliveryOf(record));
  return records;
}
