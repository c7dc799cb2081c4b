// The workload that the crash tests interrupt, and the guarantees that its responses give.
import type { Logger } from "@naru/runtime";
import { SimulatedNode, type SimulatedDisk, type SimulatedRuntime } from "@naru/runtime/simulated";
import { startBroker } from "../src/server/start-broker.ts";
import type { Broker } from "../src/server/broker.ts";
import { TestClient, batchOf, type TopicPartition } from "./test-client.ts";

export const DATA_DIR = "/data";
export const orders: TopicPartition = { topic: "orders", partition: 0 };
const orders1: TopicPartition = { topic: "orders", partition: 1 };
const payments: TopicPartition = { topic: "payments", partition: 0 };
const shortRetention: TopicPartition = { topic: "short", partition: 0 };

/**
 * The guarantees given by the broker's responses, which must hold after any crash. Also tracks
 * requests with an unknown outcome.
 */
export class Guarantees {
  readonly topics = new Map<string, number>();
  readonly deletedTopics = new Set<string>();
  readonly pendingDeletions = new Set<string>();
  /** Records acknowledged with acks=all: `topic-partition` -> offset -> value. */
  readonly durable = new Map<string, Map<number, string>>();
  /** All acknowledged records, including acks=1. They must survive a clean shutdown. */
  readonly written = new Map<string, Map<number, string>>();
  /** The highest log start offset that DeleteRecords or retention may have set, by partition. */
  readonly requestedLogStarts = new Map<string, number>();
  readonly producerIds = new Set<number>();
  /** The idempotent producer and its batches, in the order sent. */
  producer: { readonly id: number; readonly batches: SentBatch[] } | undefined;
  /** Whether a clean shutdown has completed. */
  isClean = false;
  /** Whether the clean shutdown marker may exist on disk. */
  mayBeClean = false;

  recordAcknowledged(
    topicPartition: TopicPartition,
    records: { offset: number; values: readonly string[]; acks: -1 | 1 },
  ): void {
    const recordMaps = records.acks === -1 ? [this.durable, this.written] : [this.written];
    for (const recordMap of recordMaps) {
      const valuesByOffset = recordMap.get(nameOf(topicPartition)) ?? new Map<number, string>();
      for (const [index, value] of records.values.entries()) {
        valuesByOffset.set(records.offset + index, value);
      }
      recordMap.set(nameOf(topicPartition), valuesByOffset);
    }
  }
}

export interface SentBatch {
  readonly baseSequence: number;
  readonly values: readonly string[];
  /** The acknowledged base offset, or undefined while the outcome is unknown. */
  offset: number | undefined;
}

export function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

export function startBrokerOn(machine: SimulatedNode, logger?: Logger): Promise<Broker> {
  return startBroker({
    runtime: machine,
    dataDir: DATA_DIR,
    host: machine.name,
    insecureListen: true,
    ...(logger === undefined ? {} : { logger }),
    config: {
      "log.retention.check.interval.ms": 2_000,
      "log.flush.offset.checkpoint.interval.ms": 1_500,
      "log.flush.start.offset.checkpoint.interval.ms": 1_500,
      "log.segment.delete.delay.ms": 500,
    },
  });
}

/** Creates the broker's simulated machine, which is separate from the clients' machine. */
export function machineOf(
  sim: SimulatedRuntime,
  disk: SimulatedDisk,
  process: string,
): SimulatedNode {
  const random = sim.random.fork(process);
  return new SimulatedNode({ name: "broker", clock: sim.clock, network: sim.links, disk, random });
}

/**
 * Runs the workload: two broker runs, each ending with a clean shutdown. A crash may interrupt it
 * at any point.
 */
export async function runWorkload(
  sim: SimulatedRuntime,
  machine: SimulatedNode,
  guarantees: Guarantees,
): Promise<void> {
  await firstRun(sim, await startBrokerOn(machine), guarantees);
  // The second process needs a different random seed, or it would repeat topic ids.
  const secondStartup = startBrokerOn(machineOf(sim, machine.disk, "second life"));
  guarantees.isClean = false;
  const broker = await secondStartup;
  guarantees.mayBeClean = false;
  await secondRun(sim, broker, guarantees);
}

async function firstRun(
  runtime: SimulatedRuntime,
  broker: Broker,
  guarantees: Guarantees,
): Promise<void> {
  const [clientA, clientB] = await Promise.all([
    connect(runtime, broker),
    connect(runtime, broker),
  ]);
  const now = (): number => runtime.clock.nowMs();
  await create(clientA, guarantees, { name: "orders", partitions: 2 });
  await Promise.all([
    create(clientA, guarantees, { name: "payments", configs: { "segment.ms": "1000" } }),
    create(clientB, guarantees, {
      name: "short",
      configs: { "segment.ms": "400", "retention.ms": "3000" },
    }),
  ]);
  await startProducer(clientA, guarantees);
  // Concurrent idempotent, acks=all and acks=1 writes over two connections.
  await Promise.all([
    sendIdempotent(clientA, guarantees, { values: ["i0", "i1"], timestamp: now() }),
    send(clientB, guarantees, orders1, { values: ["a0", "a1", "a2"], timestamp: now() }),
    send(clientB, guarantees, shortRetention, { values: ["s0"], timestamp: now(), acks: 1 }),
    send(clientB, guarantees, orders1, { values: ["a3"], timestamp: now(), acks: 1 }),
    send(clientB, guarantees, orders1, { values: ["a4"], timestamp: now() }),
  ]);
  await sendIdempotent(clientA, guarantees, { values: ["i2"], timestamp: now() });
  await send(clientA, guarantees, payments, { values: ["p0", "p1"], timestamp: now() });
  await clientA.setTopicConfig("orders", "segment.ms", "900");
  await runtime.clock.after(1_700);
  // Both partitions roll a segment now.
  await send(clientA, guarantees, payments, { values: ["p2"], timestamp: now() });
  await sendIdempotent(clientA, guarantees, { values: ["i3", "i4"], timestamp: now() });
  await send(clientB, guarantees, shortRetention, { values: ["s1"], timestamp: now() });
  guarantees.requestedLogStarts.set(nameOf(orders1), 2);
  await clientB.deleteRecords(orders1, 2);
  await create(clientB, guarantees, { name: "gone" });
  await send(
    clientB,
    guarantees,
    { topic: "gone", partition: 0 },
    { values: ["g"], timestamp: now() },
  );
  await remove(clientB, guarantees, "gone");
  // Retention deletes the first segment of `shortRetention`, and checkpoints are written.
  guarantees.requestedLogStarts.set(nameOf(shortRetention), Number.MAX_SAFE_INTEGER);
  await runtime.clock.after(5_000);
  await send(clientB, guarantees, shortRetention, { values: ["s2"], timestamp: now() });
  await sendIdempotent(clientA, guarantees, { values: ["i5"], timestamp: now() });
  await close(broker, guarantees);
}

async function secondRun(
  runtime: SimulatedRuntime,
  broker: Broker,
  guarantees: Guarantees,
): Promise<void> {
  const client = await connect(runtime, broker);
  const timestamp = runtime.clock.nowMs();
  await sendIdempotent(client, guarantees, { values: ["i6"], timestamp });
  // Recreates a deleted topic. None of its old records may reappear.
  await create(client, guarantees, { name: "gone" });
  const recreatedPartition = { topic: "gone", partition: 0 };
  await send(client, guarantees, recreatedPartition, { values: ["new g"], timestamp });
  await send(client, guarantees, orders1, { values: ["a5"], timestamp, acks: 1 });
  await runtime.clock.after(1_600);
  await send(client, guarantees, orders1, { values: ["a6"], timestamp });
  await close(broker, guarantees);
}

async function close(broker: Broker, guarantees: Guarantees): Promise<void> {
  guarantees.mayBeClean = true;
  await broker.close();
  guarantees.isClean = true;
}

export function connect(runtime: SimulatedRuntime, broker: Broker): Promise<TestClient> {
  return TestClient.connect(runtime.network, broker.bootstrapServers);
}

async function create(
  client: TestClient,
  guarantees: Guarantees,
  topic: { name: string; partitions?: number; configs?: Record<string, string> },
): Promise<void> {
  guarantees.deletedTopics.delete(topic.name);
  const error = await client.createTopic(topic.name, topic);
  if (error !== "NONE") throw new Error(`CreateTopics ${topic.name}: ${error}`);
  guarantees.pendingDeletions.delete(topic.name);
  guarantees.topics.set(topic.name, topic.partitions ?? 1);
}

async function remove(client: TestClient, guarantees: Guarantees, name: string): Promise<void> {
  guarantees.pendingDeletions.add(name);
  const error = await client.deleteTopic(name);
  if (error !== "NONE") throw new Error(`DeleteTopics ${name}: ${error}`);
  guarantees.topics.delete(name);
  guarantees.deletedTopics.add(name);
  guarantees.durable.delete(`${name}-0`);
  guarantees.written.delete(`${name}-0`);
}

async function send(
  client: TestClient,
  guarantees: Guarantees,
  topicPartition: TopicPartition,
  records: { values: readonly string[]; timestamp: number; acks?: -1 | 1 },
): Promise<void> {
  const { values, timestamp, acks = -1 } = records;
  const { error, baseOffset } = await client.produce(
    topicPartition,
    batchOf(values, { timestamp }),
    acks,
  );
  if (error !== "NONE") throw new Error(`Produce to ${nameOf(topicPartition)}: ${error}`);
  guarantees.recordAcknowledged(topicPartition, { offset: baseOffset, values, acks });
}

async function startProducer(client: TestClient, guarantees: Guarantees): Promise<void> {
  const id = await client.initProducerId();
  guarantees.producerIds.add(id);
  guarantees.producer = { id, batches: [] };
}

async function sendIdempotent(
  client: TestClient,
  guarantees: Guarantees,
  records: { values: readonly string[]; timestamp: number },
): Promise<void> {
  const { id, batches } = guarantees.producer!;
  const { values, timestamp } = records;
  const last = batches.at(-1);
  const baseSequence = last === undefined ? 0 : last.baseSequence + last.values.length;
  const sent: SentBatch = { baseSequence, values, offset: undefined };
  batches.push(sent);
  const sequence = { producerId: id, baseSequence };
  const response = await client.produce(orders, batchOf(values, { timestamp, sequence }));
  if (response.error !== "NONE") throw new Error(`Produce to orders-0: ${response.error}`);
  sent.offset = response.baseOffset;
  guarantees.recordAcknowledged(orders, { offset: response.baseOffset, values, acks: -1 });
}
