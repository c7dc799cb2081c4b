import assert from "node:assert/strict";
import { test } from "node:test";
import type { RawRecord } from "../delivery/delivery.ts";
import { DeadLetter } from "./dead-letter.ts";
import { redrivenRecord } from "./redriven-record.ts";

type Header = readonly [name: string, value: Buffer];

const text = (name: string, value: string): Header => [name, Buffer.from(value)];
const hex = (name: string, value: string): Header => [name, Buffer.from(value, "hex")];

function letterWith(...headers: readonly Header[]): DeadLetter {
  const get = (name: string): Buffer | undefined => headers.findLast(([key]) => key === name)?.[1];
  const record = { topic: "email.send.dlt", partition: 0, offset: 7, key: null, value: null };
  return new DeadLetter({
    ...record,
    headers: Object.assign([...headers], { get }),
  } as unknown as RawRecord);
}

/** Headers that Spring Boot 3.5 writes after five attempts, with some repeated values omitted. */
const ofRetryTopics = letterWith(
  text("trace", "abc"),
  text("kafka_original-topic", "email.send"),
  hex("kafka_original-partition", "00000002"),
  hex("kafka_original-offset", "0000000000000000"),
  hex("kafka_original-timestamp", "000001a284bd6186"),
  text("kafka_original-timestamp-type", "CreateTime"),
  text("kafka_dlt-original-consumer-group", "email-send-group"),
  hex("retry_topic-original-timestamp", "01a284bd6186"),
  hex("retry_topic-original-timestamp", "01a284bd6186"),
  hex("retry_topic-attempts", "00000002"),
  hex("retry_topic-attempts", "00000003"),
  hex("retry_topic-backoff-timestamp", "01a284bd6957"),
  hex("retry_topic-backoff-timestamp", "01a284bd7957"),
  text(
    "kafka_exception-fqcn",
    "org.springframework.kafka.listener.ListenerExecutionFailedException",
  ),
  text("kafka_exception-cause-fqcn", "java.lang.IllegalStateException"),
  text("kafka_exception-message", "Listener failed; always fails"),
  text("kafka_exception-stacktrace", "at ..."),
);

/** Headers from a DeadLetterPublishingRecoverer without retry topics, appended at each hop. */
const ofRecoverer = letterWith(
  text("kafka_dlt-original-topic", "email.send"),
  text("kafka_dlt-original-topic", "email.send-dlt"),
  hex("kafka_dlt-original-partition", "00000002"),
  hex("kafka_dlt-original-offset", "000000000000002a"),
  text("kafka_dlt-original-consumer-group", "email-send-group"),
  text("kafka_dlt-exception-fqcn", "com.example.Mail$Refused"),
  text("kafka_dlt-exception-message", "no such address"),
);

const ofConnect = letterWith(
  text("__connect.errors.topic", "orders"),
  text("__connect.errors.partition", "3"),
  text("__connect.errors.offset", "17"),
  text("__connect.errors.exception.class.name", "org.apache.kafka.connect.errors.DataException"),
  text("__connect.errors.exception.message", "no schema"),
);

const ofStreams = letterWith(
  text("__streams.errors.topic", "orders"),
  text("__streams.errors.partition", "3"),
  text("__streams.errors.offset", "17"),
  text("__streams.errors.exception", "java.lang.RuntimeException: no customer"),
  text("__streams.errors.message", "no customer"),
);

test("a dead letter exposes its origin and error for Spring, Connect and Streams headers", () => {
  const groupId = "email-send-group";
  assert.deepEqual(ofRetryTopics.origin, { topic: "email.send", partition: 2, offset: 0, groupId });
  assert.deepEqual(ofRecoverer.origin, { topic: "email.send", partition: 2, offset: 42, groupId });
  const orders = { topic: "orders", partition: 3, offset: 17, groupId: undefined };
  assert.deepEqual(ofConnect.origin, orders);
  assert.deepEqual(ofStreams.origin, orders);
  assert.equal(letterWith().origin, undefined);

  assert.deepEqual([ofRetryTopics.tries, ofRecoverer.tries], [2, undefined]);

  const failures = [ofRetryTopics, ofRecoverer, ofConnect, ofStreams, letterWith()].map(
    ({ failure }) => failure && `${failure.name}: ${failure.message}`,
  );
  assert.deepEqual(failures, [
    "java.lang.IllegalStateException: Listener failed; always fails",
    "com.example.Mail$Refused: no such address",
    "org.apache.kafka.connect.errors.DataException: no schema",
    "java.lang.RuntimeException: no customer",
    undefined,
  ]);
});

test("hasError matches the class name, the simple name and the wrapper's name", () => {
  for (const name of [
    "IllegalStateException",
    "java.lang.IllegalStateException",
    "ListenerExecutionFailedException",
  ]) {
    assert.ok(ofRetryTopics.hasError(name), name);
  }
  assert.ok(ofRecoverer.hasError("Refused"));
  assert.ok(ofStreams.hasError("RuntimeException"));
  assert.ok(!ofRetryTopics.hasError("StateException"));
});

const retryTopic = { topic: "email.send-retry-1000", partitionCount: 3, isRetry: true };

test("a record redriven to a retry topic gets the headers of a first failure", () => {
  const nowMs = 0x01a284bd9999;
  const route = { ...retryTopic, groupId: "email-send-group" };
  const { partition, headers } = redrivenRecord(ofRetryTopics, route, nowMs);
  assert.equal(partition, 2);
  const found = [...(headers as readonly Header[])].map(([name, value]) => {
    return `${name} ${/original-topic|type|group|trace/.test(name) ? value.toString() : value.toString("hex")}`;
  });
  assert.deepEqual(found, [
    "trace abc",
    "kafka_original-topic email.send",
    "kafka_original-partition 00000002",
    "kafka_original-offset 0000000000000000",
    "kafka_original-timestamp 000001a284bd6186",
    "kafka_original-timestamp-type CreateTime",
    "kafka_dlt-original-consumer-group email-send-group",
    "retry_topic-original-timestamp 01a284bd9999",
    "retry_topic-attempts 00000002",
    "retry_topic-backoff-timestamp 01a284bd9999",
    "naru_group email.send-retry-1000 email-send-group",
  ]);
});

test("redriving renames Spring's kafka_dlt-original headers to their retry topic equivalents", () => {
  const route = { ...retryTopic, groupId: undefined };
  const { headers } = redrivenRecord(ofRecoverer, route, 1);
  const names = [...(headers as readonly Header[])].map(([name]) => name);
  assert.deepEqual(names, [
    "kafka_original-topic",
    "kafka_original-partition",
    "kafka_original-offset",
    "kafka_dlt-original-consumer-group",
    "retry_topic-original-timestamp",
    "retry_topic-attempts",
    "retry_topic-backoff-timestamp",
  ]);
});

test("a record redriven to any other topic keeps only its original headers", () => {
  const elsewhere = { topic: "review", partitionCount: 3, isRetry: false, groupId: undefined };
  const { partition, headers } = redrivenRecord(ofRetryTopics, elsewhere, 1);
  assert.equal(partition, undefined);
  assert.deepEqual(headers, [text("trace", "abc")]);
  for (const letter of [ofRecoverer, ofConnect, ofStreams]) {
    assert.deepEqual(redrivenRecord(letter, elsewhere, 1).headers, []);
  }
  const source = { ...elsewhere, topic: "email.send" };
  assert.equal(redrivenRecord(ofRetryTopics, source, 1).partition, 2, "the original partition");
});
