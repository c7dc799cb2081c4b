/** Runs group members with @naru/client. `member-program.ts` defines the input and output. */
import { Kafka, type Consumer, type PartitionAssignor } from "@naru/client";
import { untilStdinCloses, optionsOf, EventPrinter } from "./member-program.ts";

const options = optionsOf(process.argv.slice(2));
const { topic } = options;
const kafka = new Kafka({ bootstrapServers: options.bootstrap, clientId: options.name });

/** KafkaJS's round-robin assignor. A member must offer this name to share a group with KafkaJS. */
const kafkaJsAssignor: PartitionAssignor = {
  name: "RoundRobinAssigner",
  assign({ members, topics }) {
    const sorted = members.map(({ memberId }) => memberId).toSorted();
    const count = topics.get(topic)?.length ?? 0;
    const partitions = Array.from({ length: count }, (_, partition) => ({ topic, partition }));
    return new Map(
      sorted.map((memberId, index) => [
        memberId,
        partitions.filter(({ partition }) => partition % sorted.length === index),
      ]),
    );
  },
};

function newConsumer(printer: EventPrinter): Consumer {
  const owned = new Set<number>();
  const { assignor, sessionMs, heartbeatMs } = options;
  const classic = {
    sessionTimeoutMs: sessionMs,
    heartbeatIntervalMs: heartbeatMs,
    partitionAssignmentStrategy: assignor === "roundrobin" ? [kafkaJsAssignor, assignor] : assignor,
  };
  const onAssigned = (partitions: readonly { readonly partition: number }[]): void => {
    for (const { partition } of partitions) owned.add(partition);
    printer.setAssignment([...owned]);
  };
  const onRemoved = (partitions: readonly { readonly partition: number }[]): void => {
    for (const { partition } of partitions) owned.delete(partition);
    printer.setAssignment([...owned]);
  };
  return kafka.consumer({
    groupId: options.group,
    topics: [topic],
    autoOffsetReset: "earliest",
    enableAutoCommit: false,
    fetchMaxWaitMs: 200,
    onPartitionsAssigned: onAssigned,
    onPartitionsRevoked: onRemoved,
    onPartitionsLost: onRemoved,
    ...(options.protocol === "consumer"
      ? { groupProtocol: "consumer", groupRemoteAssignor: assignor }
      : classic),
  });
}

async function read(consumer: Consumer, printer: EventPrinter): Promise<void> {
  for await (const batch of consumer.batches()) {
    const { partition } = batch;
    const offsets = batch.records.map(({ offset }) => offset);
    printer.print({ event: "records", partition, offsets });
    try {
      await consumer.commit(batch);
      printer.print({ event: "committed", partition, offset: offsets.at(-1)! + 1 });
    } catch (error) {
      printer.printError(error);
    }
  }
}

const members = Array.from({ length: options.members }, (_, index) => {
  const printer = new EventPrinter(`${options.name}-${index}`);
  const consumer = newConsumer(printer);
  return { consumer, reading: read(consumer, printer) };
});
await untilStdinCloses();
await Promise.all(members.map(({ consumer }) => consumer.close()));
await Promise.all(members.map(({ reading }) => reading));
process.exit(0);
