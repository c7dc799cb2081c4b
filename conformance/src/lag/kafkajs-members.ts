// Runs KafkaJS consumers. See members.ts for the commands.
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import kafkajs from "kafkajs";
import type { StartCommand } from "./members.ts";

async function run(spec: StartCommand, signal: AbortSignal): Promise<void> {
  const { config, topic, commitPlus } = spec;
  const consumer = new kafkajs.Kafka({
    brokers: [config["bootstrap.servers"]!],
    clientId: config["client.id"]!,
    logLevel: kafkajs.logLevel.NOTHING,
  }).consumer({
    groupId: config["group.id"]!,
    sessionTimeout: Number(config["session.timeout.ms"] ?? 30_000),
    retry: { retries: 5, restartOnFailure: () => Promise.resolve(!signal.aborted) },
  });
  const stop = (): void => {
    if (signal.aborted) void consumer.disconnect();
  };
  signal.addEventListener("abort", stop);
  // A restart that KafkaJS has already scheduled happens even after a disconnect.
  consumer.on(consumer.events.GROUP_JOIN, () => void setTimeout(stop, 100));

  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: config["auto.offset.reset"] === "earliest" });
  await consumer.run({
    autoCommit: config["enable.auto.commit"] !== "false",
    async eachMessage({ partition, message }) {
      const fails = spec.onBad !== undefined && String(message.value) === "bad";
      await sleep(fails ? spec.badMs : spec.handlerMs, undefined, { signal });
      if (fails) throw new Error("The record is invalid.");

      if (commitPlus === undefined) return;
      const offset = String(Number(message.offset) + commitPlus);
      await consumer.commitOffsets([{ topic, partition, offset }]);
    },
  });
}

const members = new Map<string, AbortController>();
// One consumer's failure must not end the others.
process.on("unhandledRejection", console.error);
console.log("ready");

for await (const line of createInterface({ input: process.stdin })) {
  const command = JSON.parse(line) as StartCommand;
  if (members.has(command.id)) {
    members.get(command.id)!.abort();
    continue;
  }
  const stopping = new AbortController();
  members.set(command.id, stopping);
  void run(command, stopping.signal);
}
