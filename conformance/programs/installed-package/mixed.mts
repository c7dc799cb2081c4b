// Verifies that the objects of `@naru/client` work with the other libraries of `naru`.
// The suite `install` type-checks this file and runs it.
import assert from "node:assert/strict";
import * as scopedClient from "@naru/client";
import { startBroker } from "naru/broker";
import * as client from "naru/client";
import { KafkaListeners, Reject } from "naru/listener";
import { startMonitor } from "naru/monitor";
import { StreamsBuilder, KafkaStreams } from "naru/streams";

assert.notEqual(client.Kafka, scopedClient.Kafka, "expected two copies of the client");
const broker = await startBroker({ memory: true });
const { bootstrapServers } = broker;

// These lines only have to compile.
void (() => {
  const typed = scopedClient.topic("typed", { value: client.serdes.json<number>() });
  new KafkaListeners(new scopedClient.Kafka()).listen(typed, { groupId: "g" }, () => {});
});

async function combine(name: string, { Kafka, serdes, topic }: typeof client): Promise<void> {
  const kafka = new Kafka({ bootstrapServers, consumer: { autoOffsetReset: "earliest" } });
  const orders = topic(name, { key: serdes.string, value: serdes.json<{ total: number }>() });
  const copies = topic(`${name}-copies`, {
    key: serdes.string,
    value: serdes.json<{ total: number }>(),
  });
  for (const each of [orders, copies]) await kafka.admin().createTopic({ name: each.name });
  await kafka.producer().send({ topic: name, key: "1", value: "not JSON" });
  await kafka.producer().send({ topic: orders, key: "2", value: { total: -1 } });

  // The other copy's deserialization error and a Reject are dead-lettered without a retry.
  const listeners = new KafkaListeners(kafka);
  let calls = 0;
  listeners.listen(orders, { groupId: name, retryableTopic: { attempts: 3 } }, () => {
    calls += 1;
    throw new Reject("negative total");
  });
  await listeners.start();
  const keys: string[] = [];
  for await (const { key } of kafka.consumer({ topics: [`${name}-dlt`] })) {
    if (keys.push(String(key)) === 2) break;
  }
  assert.deepEqual([keys, calls], [["1", "2"], 1]);
  await listeners.close();

  const builder = new StreamsBuilder();
  builder.stream(orders).to(copies);
  const streams = new KafkaStreams(kafka, builder, {
    applicationId: `${name}-copier`,
    deserializationExceptionHandler: "continue",
  });
  await streams.start();
  for await (const { value } of kafka.consumer({ topics: [copies] })) {
    assert.deepEqual(value, { total: -1 });
    break;
  }
  await streams.close();

  const running = await startMonitor(kafka);
  assert.equal(running.status.failure, null);
  await running.close();
  await kafka.close();
}

await combine("a", scopedClient);
await broker.close();
