import assert from "node:assert/strict";
import { test } from "node:test";
import type { Imitation } from "@naru/harness/simulation/imitated-brokers";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { Hold, KafkaListeners, KafkaTemplate, Reject } from "@naru/listener";
import { LoggedService } from "./logged-service.fixture.ts";
import { writtenRecords } from "./written-records.ts";

const retry = { attempts: 2 };
const KINDS = {
  "retry.attempts": { retry },
  "key-ordered batches": { retry, batch: true, ordering: "key" },
  transactions: { retry, transactional: true },
  "a share group": { groupType: "share" },
  reply: { reply: true },
};

function rejectBad(message: unknown): void {
  if ([message].flat().includes("bad")) throw new Reject("invalid");
}

/** Runs a test on a broker that denies an API while `acl.isDenied` is true. */
function withAcl(
  acl: { isDenied: boolean; api?: string },
  program: Parameters<typeof withSimulatedBroker>[1],
) {
  const imitation: Imitation = (request) =>
    acl.isDenied && request.api === (acl.api ?? "CreateTopics")
      ? request.fail("TOPIC_AUTHORIZATION_FAILED")
      : request.handle();
  const config = {
    "offsets.topic.num.partitions": 1,
    "transaction.state.log.num.partitions": 1,
    "share.coordinator.state.topic.num.partitions": 1,
    "auto.create.topics.enable": false,
  };
  return withSimulatedBroker(2, program, { config, imitation });
}

for (const [kind, options] of Object.entries(KINDS)) {
  test(`with ${kind}, a record is stopped until its dead-letter topic can be created`, () => {
    const acl = { isDenied: false };
    return withAcl(acl, async (sim, kafka) => {
      acl.isDenied = true;
      let callCount = 0;
      const listener = new KafkaListeners(kafka).listen(
        "t",
        { groupId: "g", stuckAfterMs: 20_000, ...options } as object,
        (message) => {
          callCount += 1;
          rejectBad(message);
        },
      );
      await listener.start();
      await kafka.producer().send({ topic: "t", partition: 1, value: "bad" });
      await sim.clock.after(40_000);
      assert.deepEqual(listener.state().stuckPartitions, []);

      const [stopped, ...others] = listener.state().stoppedPartitions;
      assert.deepEqual([stopped?.partition, stopped?.offset, others], [1, 0, []]);
      assert.match(stopped!.reason, /TOPIC_AUTHORIZATION_FAILED.*--create --topic t-dlt/);

      acl.isDenied = false;
      await sim.clock.after(15_000);
      const letters = await writtenRecords(kafka, "t-dlt");
      assert.deepEqual(
        letters.map(({ partition, message }) => [partition, message]),
        [[1, "bad"]],
      );
      assert.deepEqual([callCount, listener.state().stoppedPartitions], [1, []]);
    });
  });
}

for (const transactional of [false, true]) {
  test(`a denied write is reported, and a deleted topic is recreated, transactional: ${transactional}`, () => {
    const acl = { isDenied: false, api: "Produce" };
    return withAcl(acl, async (sim, kafka) => {
      const send = () => kafka.producer().send({ topic: "t", partition: 1, value: "bad" });
      const listener = new KafkaListeners(kafka).listen(
        "t",
        { groupId: "g", retry, transactional },
        rejectBad,
      );
      await send();
      acl.isDenied = true;
      await listener.start();
      await sim.clock.after(10_000);
      assert.match(listener.state().stoppedPartitions[0]!.reason, /Grant the Write ACL/);

      acl.isDenied = false;
      await sim.clock.after(10_000);
      assert.deepEqual(listener.state().stoppedPartitions, []);
      await kafka.admin().deleteTopics(["t-dlt"]);
      await send();
      await sim.clock.after(150_000);
      assert.equal((await writtenRecords(kafka, "t-dlt")).length, 1);
    });
  });
}

test("the topic is created at the first dead letter, which is an error also after a Hold", () =>
  LoggedService.run(async (service) => {
    const hasTopic = async () =>
      (await service.operator.admin().listTopics()).some(({ name }) => name === "t-dlt");
    await service.listen({ retry }, () => new Hold("rate limit"));
    assert.equal(await hasTopic(), false);

    await service.send(["a"]);
    await service.sleep(5_000);
    assert.equal(await hasTopic(), true);
    assert.match(service.lines.join(), /attempt 2 and was sent to dead-letter topic t-dlt/);
  }));

test("a record without a reply address is retried, and only an error reply counts as handled", () =>
  LoggedService.run(async (service) => {
    const attempts: string[] = [];
    await service.listen({ reply: true }, (message, { attempt }) => {
      attempts.push(`${message} ${attempt}`);
      if (attempt < 3) throw new Error("cannot connect with password 1234");
    });
    const reply = new KafkaTemplate(service.operator).sendAndReceive("t", null, "request");
    await assert.rejects(reply, ({ message }: Error) => !message.includes("1234"));
    await service.send(["event"]);
    await service.sleep(5_000);

    assert.deepEqual(attempts, ["request 1", "event 1", "event 2", "event 3"]);
    assert.match(service.lines[0]!, /gets a generic error: cannot connect with password 1234/);
  }));

for (const [topics, options, remedy] of [
  [/^t/, {}, /Change the RegExp/],
  ["t", { deadLetterTopic: false }, /Remove that option/],
] as const) {
  test(`a record stays uncommitted with the remedy: ${remedy.source}`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      const listener = new KafkaListeners(kafka).listen(
        topics,
        { groupId: "g", retry, ...options },
        rejectBad,
      );
      await listener.start();
      await kafka.producer().send({ topic: "t", value: "bad" });
      await sim.clock.after(5_000);

      assert.match(listener.state().stoppedPartitions[0]!.reason, remedy);
      assert.equal((await kafka.admin().listConsumerGroupOffsets("g"))[0]?.offset, 0);
    }));
}

test("a listener without a group starts only if it can dead-letter a bad record", () => {
  const acl = { isDenied: false };
  return withAcl(acl, async (_sim, kafka) => {
    const start = (options: object) =>
      new KafkaListeners(kafka).listen(/^t$/, options, rejectBad).start();
    await kafka.producer().send({ topic: "t", partition: 0, value: "bad" });

    acl.isDenied = true;
    await assert.rejects(start({}), /cannot start, because t-0 at offset 0 is stopped: invalid/);
    await assert.rejects(start({ retry }), /cannot start.*--create --topic t-dlt/);

    acl.isDenied = false;
    await start({ retry });
    assert.equal((await writtenRecords(kafka, "t-dlt")).length, 1);
  });
});

test("a dead letter does not recreate its deleted source topic", () =>
  withAcl({ isDenied: false }, async (sim, kafka) => {
    await new KafkaListeners(kafka)
      .listen("t", { groupId: "g", retry }, async () => {
        await kafka.admin().deleteTopics(["t"]);
        throw new Reject("invalid");
      })
      .start();
    await kafka.producer().send({ topic: "t", value: "bad" });
    await sim.clock.after(5_000);

    const names = (await kafka.admin().listTopics()).map(({ name }) => name);
    assert.deepEqual(names, ["t-dlt"]);
  }));
