import assert from "node:assert/strict";
import { test } from "node:test";
import type { Kafka } from "@naru/client";
import { deadLetters } from "@naru/listener";
import { redrive, redrivePlan } from "../src/handlers/redrive.ts";
import { deadLetterOrigin } from "../src/records/dead-letter-origin.ts";
import { withConsole } from "./handlers.fixture.ts";

const LETTER = { topic: "refunds-dlt", partition: 0, offset: 1 };

/** Writes three dead letters of the group "shop" for the topic "refunds". */
async function writeLetters(kafka: Kafka, more = {}): Promise<void> {
  const headers = {
    "kafka_dlt-original-topic": "refunds",
    "kafka_dlt-original-consumer-group": "shop",
    ...more,
  };
  await kafka.admin().createTopic({ name: LETTER.topic, numPartitions: 1 });
  await kafka.producer().send(["a", "b", "c"].map((value) => ({ ...LETTER, value, headers })));
}

test("a redrive sends one dead letter to its source, once, and leaves the others pending", () =>
  withConsole(async ({ kafka, admin, request }) => {
    await writeLetters(kafka);
    const plan = await redrivePlan(await request(LETTER));
    assert.partialDeepStrictEqual(plan, { to: "refunds", isRetryTopic: false });

    const call = await request({ ...LETTER, to: plan!.to });
    await redrive(call);
    await assert.rejects(redrive(call), { status: 409 });
    assert.equal(await redrivePlan(call), null);

    const pending = await Array.fromAsync(deadLetters(kafka, LETTER.topic));
    assert.deepEqual(
      pending.map(({ record }) => record.offset),
      [0, 2],
    );
    assert.equal((await admin.listOffsets([{ topic: "refunds", partition: 0 }]))[0]!.offset, 21);
  }));

test("the destination is the first retry topic if the group has one", () =>
  withConsole(async ({ kafka, admin, request }) => {
    await writeLetters(kafka);
    const retry = { topic: "refunds-retry-1000", partition: 0 };
    await admin.createTopic({ name: retry.topic, numPartitions: 1 });
    await admin.alterConsumerGroupOffsets("shop-retry-1000", [{ ...retry, offset: 0 }]);

    const plan = await redrivePlan(await request(LETTER));
    assert.partialDeepStrictEqual(plan, { to: retry.topic, isRetryTopic: true });
    await redrive(await request({ ...LETTER, to: plan!.to }));
    assert.equal((await admin.listOffsets([retry]))[0]!.offset, 1);
  }));

test("a letter whose source topic is gone names the command for another destination", () =>
  withConsole(async ({ kafka, request }) => {
    await writeLetters(kafka, { "kafka_dlt-original-topic": "gone" });
    const message = /source topic gone does not exist.* --at 0:1 --to TOPIC/;
    await assert.rejects(redrivePlan(await request(LETTER)), { status: 409, message });
  }));

test("the plan names the groups that consume the letter's topic", () =>
  withConsole(async ({ kafka, admin, request }) => {
    await writeLetters(kafka, { "retry_topic-attempts": "2" });
    await admin.alterConsumerGroupOffsets("shop-dlt", [LETTER]);

    const plan = await redrivePlan(await request(LETTER));
    assert.deepEqual([plan!.to, plan!.readers], ["refunds", ["shop-dlt"]]);
  }));

test("a record in a retry topic or in its source topic is not a dead letter", () => {
  const headers = [{ key: "kafka_original-topic", value: Buffer.from("refunds") }];
  const suffixes = ["", "_retry", "-retry-1000", "-dlt", "-noretry"].filter((suffix) =>
    deadLetterOrigin({ ...LETTER, topic: `refunds${suffix}` }, headers),
  );
  assert.deepEqual(suffixes, ["-dlt", "-noretry"]);
});
