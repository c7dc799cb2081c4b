import { Kafka as KafkaJS, logLevel } from "@naru/kafkajs";
import { KafkaListeners } from "@naru/listener";
import { pick } from "../nemesis.ts";
import { BROKERS } from "../simulated-cluster.ts";
import { PARTITIONS } from "../workloads/workload.ts";
import { orders, SESSION_TIMEOUT_MS, type Process, type Program } from "./program.ts";

const KAFKAJS_SESSION_TIMEOUT_MS = 30_000;

/** Consumer groups of two members. Each has committed offset 0 before it starts. */
export const groups: readonly Program[] = [
  consumerGroup("classic"),
  consumerGroup("consumer"),
  {
    name: "listener",
    processCount: 2,
    isClassicGroup: true,
    crashTimeoutMs: SESSION_TIMEOUT_MS,
    run: runListener,
  },
  {
    name: "kafkajs",
    processCount: 2,
    isClassicGroup: true,
    crashTimeoutMs: KAFKAJS_SESSION_TIMEOUT_MS,
    run: runKafkaJs,
  },
];

/** A share group has no order, so only its progress is checked. */
export const shareGroup: Program = {
  name: "share-group",
  processCount: 2,
  crashTimeoutMs: SESSION_TIMEOUT_MS,

  async run({ world, program, kafka, stopRequested }) {
    const consumer = kafka.shareConsumer({ groupId: program, topics: [orders.name] });
    void stopRequested.then(() => consumer.stop());

    await consumer.forEach(({ partition, deliveryCount }) => {
      if (deliveryCount === 1) world.progress.onProgress(program, partition);
    });
  },
};

/** Stores its offsets outside Kafka, without leader epochs. It may fetch from a follower. */
export const seekingConsumer: Program = {
  name: "seeking-consumer",
  processCount: 1,
  crashTimeoutMs: 0,

  async run(process) {
    const { world, program, kafka, random, stopRequested } = process;
    const clientRack = pick(random, ["", ...BROKERS]);
    const consumer = kafka.consumer({ autoOffsetReset: resetPolicy(process), clientRack });
    const positions = PARTITIONS.map((partition) => ({
      topic: orders.name,
      partition,
      offset: world.ledger.nextOffset(program, partition),
    }));

    await consumer.assign(positions);
    for (const position of positions) consumer.seek(position);

    void stopRequested.then(() => consumer.stop());
    for await (const record of consumer) deliver(process, record);
  },
};

function consumerGroup(groupProtocol: "classic" | "consumer"): Program {
  async function run(process: Process): Promise<void> {
    const consumer = process.kafka.consumer({
      groupId: process.program,
      groupProtocol,
      topics: [orders.name],
      autoOffsetReset: resetPolicy(process),
    });

    void process.stopRequested.then(() => consumer.stop());
    await consumer.forEach((record) => deliver(process, record));
  }

  const name = `${groupProtocol}-group`;
  const isClassicGroup = groupProtocol === "classic";
  return { name, processCount: 2, isClassicGroup, crashTimeoutMs: SESSION_TIMEOUT_MS, run };
}

async function runListener(process: Process): Promise<void> {
  const options = { groupId: process.program, consumer: { autoOffsetReset: resetPolicy(process) } };
  const listeners = new KafkaListeners(process.kafka);
  listeners.listen(orders.name, options, (_, record) => deliver(process, record));

  await listeners.start();
  await process.stopRequested;
  await listeners.close();
}

async function runKafkaJs(process: Process): Promise<void> {
  const consumer = new KafkaJS({
    brokers: [...process.bootstrapServers],
    runtime: process.kafka.runtime,
    logLevel: logLevel.NOTHING,
    metadataCrossCheck: process.world.metadataCrossCheck,
  }).consumer({ groupId: process.program });

  await consumer.connect();
  await consumer.subscribe({
    topic: orders.name,
    fromBeginning: resetPolicy(process) === "earliest",
  });
  await consumer.run({
    eachMessage: async ({ partition, message }) =>
      deliver(process, { partition, offset: Number(message.offset) }),
  });

  await process.stopRequested;
  await consumer.disconnect();
}

/** A wrong reset repeats records with one policy, and can skip records with the other. */
function resetPolicy({ random }: Process): "earliest" | "latest" {
  return pick(random, ["earliest", "latest"] as const);
}

function deliver(
  { world, program }: Process,
  record: Record<"partition" | "offset", number>,
): void {
  if (world.ledger.onDelivered(program, record))
    world.progress.onProgress(program, record.partition);
}
