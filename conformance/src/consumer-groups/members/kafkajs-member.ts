/** Runs group members with KafkaJS. `member-program.ts` defines the input and output. */
import kafkaJs, { type Consumer } from "kafkajs";
import { untilStdinCloses, optionsOf, EventPrinter } from "./member-program.ts";

const options = optionsOf(process.argv.slice(2));
const { topic } = options;
const kafka = new kafkaJs.Kafka({
  clientId: options.name,
  brokers: [options.bootstrap],
  logLevel: kafkaJs.logLevel.NOTHING,
  retry: { initialRetryTime: 100, retries: 50 },
});

async function startMember(printer: EventPrinter): Promise<Consumer> {
  const consumer = kafka.consumer({
    groupId: options.group,
    sessionTimeout: options.sessionMs,
    heartbeatInterval: options.heartbeatMs,
    maxWaitTimeInMs: 200,
  });
  consumer.on("consumer.rebalancing", () => printer.setAssignment([]));
  consumer.on("consumer.group_join", ({ payload }) => {
    // An eager rebalance revokes all partitions and resumes from the committed offsets.
    printer.setAssignment([]);
    printer.setAssignment(payload.memberAssignment[topic] ?? []);
  });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    autoCommit: false,
    eachBatch: async ({ batch: { partition, messages } }) => {
      const offsets = messages.map(({ offset }) => Number(offset));
      const offset = offsets.at(-1)! + 1;
      printer.print({ event: "records", partition, offsets });
      try {
        await consumer.commitOffsets([{ topic, partition, offset: String(offset) }]);
        printer.print({ event: "committed", partition, offset });
      } catch (error) {
        printer.printError(error);
      }
    },
  });
  return consumer;
}

const members = Array.from({ length: options.members }, (_, index) =>
  startMember(new EventPrinter(`${options.name}-${index}`)),
);
await untilStdinCloses();
for (const member of await Promise.all(members)) await member.disconnect();
process.exit(0);
