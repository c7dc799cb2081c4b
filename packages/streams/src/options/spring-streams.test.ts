import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { fromSpring } from "@naru/client/config";
import { silentLogger } from "@naru/runtime";
import { withSpringSettings } from "./spring-streams.ts";

function kafkaOf(streams: string, notes: string[] = []): Kafka {
  const logger = { ...silentLogger, warn: (note: string) => void notes.push(note) };
  return new Kafka(fromSpring(`spring.kafka.streams:${streams}`, { logger }));
}

test("spring.kafka.streams provides the options that are not set in code", async () => {
  const notes: string[] = [];
  await using kafka = kafkaOf(
    `
  applicationId: copier
  replication-factor: 3
  properties:
    processing.guarantee: exactly_once_v2
    default.deserialization.exception.handler:
      org.apache.kafka.streams.errors.LogAndContinueExceptionHandler
    consumer.max.poll.records: 5
    max.poll.records: 6
    linger.ms: 7
    topic.min.insync.replicas: 2
    producer.acks: 1`,
    notes,
  );
  assert.deepEqual(
    withSpringSettings(kafka, { replicationFactor: 1, applicationId: undefined as never }),
    {
      applicationId: "copier",
      replicationFactor: 1,
      processingGuarantee: "exactly_once_v2",
      deserializationExceptionHandler: "continue",
      consumer: { maxPollRecords: 5 },
      producer: { lingerMs: 7 },
      topic: { "min.insync.replicas": "2" },
    },
  );
  assert.match(notes.join(), /producer\.acks is ignored/);
});

test("a misspelled Streams key causes a warning, and an invalid value an error", async () => {
  const notes: string[] = [];
  await using kafka = kafkaOf(" { properties.processing.guarante: a, state-dirs: b }", notes);
  withSpringSettings(kafka, {});
  assert.match(notes.join(), /ignored.*Did you mean processing\.guarantee/);
  assert.match(notes.join(), /ignored.*Did you mean streams\.state-dir/);
  await using invalid = kafkaOf(" { properties.processing.guarantee: twice }");
  assert.throws(() => withSpringSettings(invalid, {}), /twice/);
});
