import assert from "node:assert/strict";
import { test } from "node:test";
import { readRecords, RecordBatch } from "@naru/protocol";
import { batch } from "../log/log.fixture.ts";
import type { DeadLetterFailure } from "../share-partition/dead-letters/dead-letter-topics.ts";
import { ack, Member, REJECT, RELEASE, shareRig, type ShareRig } from "./share.fixture.ts";

const unavailable: DeadLetterFailure = { kind: "retriable", message: "No leader." };

/** A dead-letter topic with `max.message.bytes=2000`. Its records are `offset:key:cause`. */
class Topic {
  readonly letters: string[] = [];
  failure: DeadLetterFailure | undefined;
  attemptCount = 0;

  produce(bytes: Uint8Array): DeadLetterFailure | undefined {
    this.attemptCount += 1;
    assert.ok(bytes.length <= 2_000);
    for (const { key, headers } of this.failure ? [] : readRecords(RecordBatch.at(bytes))) {
      const [offset, message] = [2, 5].map((index) => textOf(headers[index]!.value));
      this.letters.push(`${offset}:${textOf(key)}:${message!.split(" ")[1]}`);
    }
    return this.failure;
  }
}

function textOf(bytes: Uint8Array | null): string {
  return Buffer.from(bytes ?? []).toString();
}

async function setUp(...batches: Uint8Array[]): Promise<[ShareRig, Member, Topic]> {
  const config = { deadLetterTopic: "dlq", copiesDeadLetters: true, deliveryCountLimit: 2 };
  const rig = await shareRig(config);
  const topic = new Topic();
  rig.produce = (bytes) => topic.produce(bytes);
  for (const bytes of batches) await rig.append("jobs", bytes);
  return [rig, new Member(rig, "a"), topic];
}

function pass(rig: ShareRig, ms: number): Promise<void> {
  return rig.clock.run(rig.clock.after(ms));
}

function storedStates({ writes }: ShareRig): string[] {
  return writes.map(({ startOffset, deliveryCompleteCount, stateBatches }) => {
    const states = stateBatches.map((each) => `${each.firstOffset}:${each.deliveryState}`);
    return `start ${startOffset} complete ${deliveryCompleteCount} ${states.join(" ")}`.trim();
  });
}

test("a rejected record is stored as ARCHIVING until its dead letter is written, then as ARCHIVED", async () => {
  const [rig, member, topic] = await setUp(batch({ records: 2 }));
  await member.fetch();
  topic.failure = unavailable;
  assert.equal(await member.acknowledge([ack(1, 1, REJECT)]), "NONE");
  await pass(rig, 1_000);
  assert.deepEqual(storedStates(rig), ["start 0 complete 0 1:3"]);
  topic.failure = undefined;
  await pass(rig, 5_000);
  assert.deepEqual(storedStates(rig).slice(1), ["start 0 complete 1 1:4"]);
  assert.deepEqual(topic.letters, ["1:k1:rejected"]);
});

test("no dead letter is written if the REJECT could not be stored", async () => {
  const [rig, member, topic] = await setUp(batch());
  await member.fetch();
  rig.coordinatorError = "COORDINATOR_NOT_AVAILABLE";
  assert.equal(await member.acknowledge([ack(0, 0, REJECT)]), "COORDINATOR_NOT_AVAILABLE");
  await pass(rig, 5_000);
  assert.equal(topic.attemptCount, 0);
});

test("when a record's last lock expires, its dead letter is written only after ARCHIVING is stored", async () => {
  const [rig, member, topic] = await setUp(batch());
  await member.fetch();
  await member.acknowledge([ack(0, 0, RELEASE)]);
  await member.fetch();
  rig.coordinatorError = "COORDINATOR_NOT_AVAILABLE";
  await pass(rig, 40_000);
  assert.equal(topic.attemptCount, 0);
  rig.coordinatorError = undefined;
  await pass(rig, 1_000);
  assert.deepEqual(storedStates(rig).slice(1), ["start 0 complete 0 0:3", "start 1 complete 0"]);
  assert.deepEqual(topic.letters, ["0:k0:delivery"]);
  assert.equal(rig.sharePartitions.exhaustedCount, 0);
});

test("a new leader dead-letters stored ARCHIVING records with an inferred cause, without redelivering them", async () => {
  const [rig, member, topic] = await setUp(batch({ records: 4 }));
  const stateBatches = [0, 1].map((offset) => {
    return { firstOffset: offset, lastOffset: offset, deliveryState: 3, deliveryCount: offset + 1 };
  });
  stateBatches.push({ firstOffset: 2, lastOffset: 2, deliveryState: 2, deliveryCount: 1 });
  rig.stored = { ...rig.stored, stateBatches };
  assert.equal(await member.fetch(), "3-3/1");
  await pass(rig, 100);
  assert.deepEqual(topic.letters, ["0:k0:rejected", "1:k1:delivery"]);
  assert.equal(rig.stored.startOffset, 3);
});

test("after two minutes of failed dead-letter writes, the records are archived, logged and counted", async () => {
  const [rig, member, topic] = await setUp(batch());
  topic.failure = unavailable;
  await member.fetch();
  await member.acknowledge([ack(0, 0, RELEASE)]);
  await member.fetch();
  member.disconnect();
  await pass(rig, 115_000);
  assert.equal(rig.stored.startOffset, 0);
  await pass(rig, 10_000);
  assert.equal(rig.stored.startOffset, 1);
  assert.match(rig.warnings.join(), /without a dead letter in jobs-0, offsets 0\. No leader\./);
  assert.equal(rig.sharePartitions.exhaustedCount, 1);
  assert.deepEqual(rig.sharePartitions.all(), []);
});

test("a former leader stops retrying a dead letter, and leaves the record ARCHIVING", async () => {
  const [rig, member, topic] = await setUp(batch());
  topic.failure = unavailable;
  await member.fetch();
  await member.acknowledge([ack(0, 0, REJECT)]);
  await pass(rig, 1_000);
  rig.partition("jobs").retire();
  const { attemptCount } = topic;
  await pass(rig, 200_000);
  assert.equal(topic.attemptCount, attemptCount);
  assert.deepEqual(storedStates(rig), ["start 0 complete 0 0:3"]);
});

test("batches respect the size limit, and an oversized record keeps only its headers", async () => {
  const small = batch({ records: 20, valueBytes: 300, compression: "gzip" });
  const [rig, member, topic] = await setUp(small, batch({ valueBytes: 1_900 }), batch());
  await member.fetch();
  await member.acknowledge([ack(0, 21, REJECT)]);
  await pass(rig, 1_000);
  const copied = Array.from({ length: 20 }, (_, offset) => `${offset}:k${offset}:rejected`);
  assert.deepEqual(topic.letters, [...copied, "20::rejected", "21:k0:rejected"]);
});

test("a record that retention deletes while ARCHIVING still gets a dead letter", async () => {
  const [rig, member, topic] = await setUp(batch({ records: 2 }));
  topic.failure = unavailable;
  await member.fetch();
  await member.acknowledge([ack(0, 1, REJECT)]);
  rig.partition("jobs").log.raiseLogStartOffset(1);
  await member.fetch();
  assert.deepEqual([rig.writes.length, rig.stored.startOffset], [1, 0]);
  topic.failure = undefined;
  await pass(rig, 5_000);
  assert.deepEqual(topic.letters, ["0::rejected", "1:k1:rejected"]);
});
