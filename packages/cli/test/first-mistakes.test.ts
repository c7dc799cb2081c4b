// Goal: an option of KafkaJS, or one at the wrong level, is rejected with what to write instead.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { KafkaListeners, KafkaTemplate, RecordStream } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";

const runtime = simulatedRuntime({ seed: 1 });
const kafka = new Kafka({ runtime, logger: silentLogger });
const group = { groupId: "g" };

const receivers = {
  Kafka: (options: object) => new Kafka({ runtime, ...options }),
  producer: (options: object) => kafka.producer(options),
  consumer: (options: object) => kafka.consumer(options),
  shareConsumer: (options: object) => kafka.shareConsumer({ ...group, topics: ["t"], ...options }),
  listen: (options: object) => new KafkaListeners(kafka).listen("t", options, () => {}),
  RecordStream: (options: object) => new RecordStream(kafka, "t", { ...group, ...options }),
  KafkaStreams: (options: object) =>
    new KafkaStreams(kafka, new StreamsBuilder(), { applicationId: "a", ...options }),
};

const NESTED_RESET = "Set it in the consumer option: consumer: { autoOffsetReset }.";
const FROM_BEGINNING = 'Use consumer: { autoOffsetReset: "earliest" or "latest" }.';

for (const [receiver, name, hint] of [
  ["Kafka", "brokers", "Use bootstrapServers."],
  ["Kafka", "socketFactory", "Use createSocket"],
  ["Kafka", "autoOffsetReset", NESTED_RESET],
  ["Kafka", "lingerMs", "Set it in the producer option: producer: { lingerMs }."],
  ["Kafka", "requestTimeout", "Did you mean requestTimeoutMs?"],
  ["producer", "idempotent", "Use enableIdempotence"],
  ["producer", "ssl", "Set it in new Kafka()."],
  ["consumer", "fromBeginning", 'Use autoOffsetReset: "earliest" or "latest".'],
  ["consumer", "readUncommitted", 'Use isolationLevel: "read_committed" or "read_uncommitted".'],
  ["consumer", "topic", "Use topics"],
  ["consumer", "brokers", "Set bootstrapServers in new Kafka()."],
  ["shareConsumer", "fromBeginning", 'Use autoOffsetReset: "earliest" or "latest"'],
  ["listen", "autoOffsetReset", NESTED_RESET],
  ["listen", "fromBeginning", FROM_BEGINNING],
  ["listen", "partitionsConsumedConcurrently", "Use concurrency."],
  ["listen", "enableAutoCommit", "Offsets are committed after records are processed"],
  ["listen", "bootstrapServers", "Set it in new Kafka()."],
  ["RecordStream", "fromBeginning", FROM_BEGINNING],
  ["KafkaStreams", "fromBeginning", 'Use autoOffsetReset: "earliest" or "latest".'],
  ["KafkaStreams", "bootstrapServers", "Set it in new Kafka()."],
] as const) {
  test(`${receiver} names the replacement of ${name}`, () => {
    assert.throws(
      () => receivers[receiver]({ [name]: true }),
      ({ message }: Error) => message.includes(`${name} is not a known option. ${hint}`),
    );
  });
}

test("fromBeginning in the consumer option of a listener names autoOffsetReset", () => {
  const consumer = { fromBeginning: true };

  assert.throws(
    () => receivers.listen({ consumer }),
    /consumer: fromBeginning .* Use autoOffsetReset/,
  );
});

test("a send with the messages of KafkaJS names the form of a record", async () => {
  const record = { topic: "t", messages: [{ value: "x" }] } as never;
  const expected = /no value\..* The messages field .* Send \{ topic, key, value \}/;

  await assert.rejects(kafka.producer().send(record), expected);
  await assert.rejects(new KafkaTemplate(kafka).send(record), expected);
});
