// Method: follow a record through its chain, by turning each copy into the next consumed record.
import assert from "node:assert/strict";
import { test } from "node:test";
import { recordHeaders, type RecordMetadata } from "@naru/client";
import type { ForwardedCopy, Delivery, RawRecord } from "../delivery/delivery.ts";
import { Hold, Reject } from "../hold-and-reject.ts";
import { deliveryOf, ListenerScene, recordOf } from "../listener-scene.fixture.ts";
import type { RetryableTopicOptions } from "../retryable-topic-options.ts";
import type { PartitionWorker } from "../scheduling/partition-worker.ts";
import { forwardingPolicy } from "./forward-record.ts";
import { deadLetterProcessor, retryTopicProcessor } from "./forwarded-records.ts";
import { attemptOf, dueMsOf, type Header } from "./retry-headers.ts";
import { RetryTopics } from "./retry-topics.ts";

const error = new Error("why");
const worker = {} as PartitionWorker;

function setUp(scene: ListenerScene, options: RetryableTopicOptions = {}) {
  const retryableTopic = { backoff: { delay: 100, multiplier: 2 }, ...options };
  const { events } = scene;
  const topics = new RetryTopics({
    kafka: scene.kafka(),
    logger: scene.logger,
    events,
    groupId: "g",
    retryableTopic,
  });
  const fail = (record: RawRecord, attempt = 1, thrown = error): ForwardedCopy => {
    const from = topics.chain.retries.find(({ suffix }) => record.topic.endsWith(suffix));
    const delivery = Object.assign(deliveryOf(record), { attempt });
    return forwardingPolicy(topics, from).failed(delivery, thrown) as ForwardedCopy;
  };
  const consumed = ({ record: { topic, headers } }: ForwardedCopy): RawRecord =>
    recordOf({
      topic,
      timestamp: scene.clock.nowMs(),
      headers: recordHeaders((headers as Header[]).map(([key, value]) => ({ key, value }))),
    });
  return { topics, fail, consumed };
}

test("a failing record moves through the retry topics, and each hop is reported once it is written", () =>
  ListenerScene.run((scene) => {
    const { fail, consumed } = setUp(scene);
    let record = recordOf();
    for (const [attempt, topic, delayMs] of [
      [1, "orders-retry-100", 100],
      [2, "orders-retry-200", 200],
      [3, "orders-dlt", 0],
    ] as const) {
      const copy = fail(record, attempt);
      assert.deepEqual(
        [scene.emitted(), scene.logs()],
        [[{ failed: 7, attempt, error: "why" }], []],
      );
      copy.written({} as RecordMetadata);
      const failed = `listener: ${record.topic}-1 at offset 7 failed on attempt ${attempt} and`;
      assert.deepEqual(
        [...scene.emitted(), ...scene.logs()],
        attempt < 3
          ? [
              { retried: 7, attempt: attempt + 1, delayMs, topic },
              `warn ${failed} will be retried in ${delayMs} ms from ${topic}. why`,
            ]
          : [
              { dead: 7, error: "why", topic },
              `error ${failed} was sent to dead-letter topic ${topic}. why`,
            ],
      );
      assert.deepEqual([copy.record.key, copy.record.value], [record.key, record.value]);
      record = consumed(copy);
      assert.deepEqual(
        [record.topic, attemptOf(record), dueMsOf(record)],
        [topic, attempt + 1, scene.clock.nowMs() + delayMs],
      );
      assert.equal(String(record.headers.get("kafka_original-topic")), "orders");
    }
  }));

test("without a dead-letter topic, a rejected record is dropped and reported", () =>
  ListenerScene.run((scene) => {
    const { fail } = setUp(scene, { dltStrategy: "NO_DLT" });
    assert.equal(fail(recordOf(), 1, new Reject("why")), "done");
    assert.deepEqual(scene.emitted()[1], { dead: 7, error: "why", topic: undefined });
    assert.match(scene.logs().join(), /^error .* is dropped because there is no dead-letter topic/);
  }));

test("a Hold is logged at the info level, and its retry delay has the configured jitter", () =>
  ListenerScene.run((scene) => {
    const { fail } = setUp(scene, { backoff: { delay: 1_000, random: true } });
    fail(recordOf(), 1, new Hold("why")).written({} as RecordMetadata);
    assert.match(scene.logs().join(), /^info .* will be retried in [5-9]\d\d ms/);
  }));

test("a forwarded record keeps its partition number if the next topic has that partition", () =>
  ListenerScene.run((scene) => {
    const { fail, topics } = setUp(scene);
    assert.equal(fail(recordOf()).record.partition, undefined);
    topics.partitionCounts.set("orders-retry-100", 2);
    assert.deepEqual(
      [1, 2].map((partition) => fail(recordOf({ partition })).record.partition),
      [1, undefined],
    );
  }));

test("the timeout counts from the record's timestamp in the source topic", () =>
  ListenerScene.run(async (scene) => {
    const { fail, consumed } = setUp(scene, { timeout: 500 });
    const copy = fail(recordOf({ timestamp: scene.clock.nowMs() }));
    await scene.clock.after(500);
    assert.equal(fail(consumed(copy), 2).record.topic, "orders-retry-200");
    await scene.clock.after(1);
    assert.equal(fail(consumed(copy), 2).record.topic, "orders-dlt");
    const republished = fail(recordOf({ ...consumed(copy), topic: "other" }));
    assert.equal(republished.record.topic, "other-retry-100");
    assert.equal(String(consumed(republished).headers.get("kafka_original-topic")), "other");
  }));

test("an oversized forwarded record is compressed first, and then loses its diagnostic headers", () =>
  ListenerScene.run((scene) => {
    const forms = setUp(scene)
      .fail(recordOf())
      .smaller!.map(({ compression, record: { topic, headers } }) => {
        const names = (headers as Header[]).map(([name]) => name);
        const has = (name: string): boolean => names.includes(`kafka_exception-${name}`);
        return [topic, compression, ...["fqcn", "message", "stacktrace"].filter(has)].join(" ");
      });
    assert.deepEqual(forms, [
      "orders-retry-100 gzip fqcn message stacktrace",
      "orders-retry-100 gzip fqcn message",
      "orders-retry-100 zstd fqcn message",
      "orders-retry-100 gzip fqcn",
    ]);
  }));

function handling(calls: unknown[]) {
  return (delivery: Delivery): "stop" => {
    delivery.beginAttempt();
    calls.push([delivery.attempt, delivery.failure?.message]);
    delivery.endAttempt();
    return "stop";
  };
}

test("a forwarded record is retried after its due time, with its attempt number and the last error", () =>
  ListenerScene.run(async (scene) => {
    const { clock } = scene;
    const { fail, consumed } = setUp(scene);
    const calls: unknown[] = [];
    const process = retryTopicProcessor(
      { clock, groupId: "g", topic: { suffix: "-retry", delayMs: 500 } },
      handling(calls),
    );
    const delivery = deliveryOf(consumed(fail(recordOf())));
    await clock.after(100);
    assert.deepEqual(process(delivery, worker), { retryAtMs: 1_101 });
    await clock.after(1);
    assert.deepEqual([process(delivery, worker), process(delivery, worker)], ["stop", "stop"]);
    assert.deepEqual(calls, [
      [2, "why"],
      [3, "why"],
    ]);
  }));

test("a retry topic's delay caps the due time, and a record without a due time is handled at once", () =>
  ListenerScene.run((scene) => {
    const { clock } = scene;
    const { fail, consumed } = setUp(scene);
    const process = retryTopicProcessor(
      { clock, groupId: "g", topic: { suffix: "-retry", delayMs: 30 } },
      handling([]),
    );
    assert.deepEqual(process(deliveryOf(consumed(fail(recordOf()))), worker), { retryAtMs: 1_031 });
    assert.equal(process(deliveryOf(recordOf({ timestamp: clock.nowMs() })), worker), "stop");
  }));

test("records forwarded by another group are skipped, and a dead letter's attempts count from 1", () =>
  ListenerScene.run((scene) => {
    const { fail, consumed } = setUp(scene);
    const calls: unknown[] = [];
    const process = handling(calls);
    const verdicts = [
      retryTopicProcessor(
        { clock: scene.clock, groupId: "other", topic: { suffix: "-retry", delayMs: 0 } },
        process,
      ),
      deadLetterProcessor("other", process),
      deadLetterProcessor("g", process),
    ].map((each) => each(deliveryOf(consumed(fail(recordOf(), 3))), worker));
    assert.deepEqual([verdicts, calls], [["done", "done", "stop"], [[1, "why"]]]);
  }));
