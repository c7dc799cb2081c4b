import assert from "node:assert/strict";
import { topic, type ShareRecord } from "@naru/client";
import {
  collect,
  formatDeliveries,
  numbers,
  SHORT_LOCK_MS,
  shortLocks,
  take,
  type ShareScenario,
} from "@naru/harness/share-queue";

/** The behaviour of the share consumer that is the same on every broker. */
export const shareScenarios: Readonly<Record<string, ShareScenario>> = {
  async "a loop accepts every record, and a fast loop fetches many at once"(queue) {
    await queue.create(numbers(3_000));
    const consumer = queue.consumer();
    const values: string[] = [];
    for await (const record of consumer) {
      if (values.push(String(record.value)) === 3_000) consumer.stop();
    }
    await consumer.commit();
    assert.deepEqual(values, numbers(3_000));
    assert.equal(consumer.metrics()["acknowledgements-send-total"], 3_000);
    assert.ok(consumer.metrics()["fetch-total"] < values.length);
    await queue.untilDrained();
  },

  async "a loop that throws releases its record"(queue) {
    await queue.create(["a", "b"]);
    const consumer = queue.consumer();
    await assert.rejects(async () => {
      for await (const record of consumer) if (record.offset === 1) throw new Error("failed");
    }, /failed/);
    await consumer.commit();
    assert.equal(formatDeliveries(await take(queue.consumer(), 1)), "b#2");
  },

  async "only the released record is redelivered after accept, release and reject"(queue) {
    await queue.create(["a", "b", "c"]);
    const consumer = queue.explicitConsumer();
    const [a, b, c] = await take(consumer, 3);
    await Promise.all([consumer.reject(c!), consumer.release(b!), consumer.accept(a!)]);
    assert.throws(() => consumer.accept(b!), /already acknowledged with release/);
    const redelivered = await take(consumer, 1);
    assert.equal(formatDeliveries(redelivered), "b#2");
    await consumer.accept(redelivered);
    await queue.untilDrained();
  },

  async "a record that is always released is archived at the delivery limit"(queue) {
    await queue.create(["a"], { "share.delivery.count.limit": "3" });
    const consumer = queue.consumer();
    const seen: ShareRecord[] = [];
    for await (const record of consumer) {
      void consumer.release(record);
      if (seen.push(record) === 3) break;
    }
    assert.equal(formatDeliveries(seen), "a#1 a#2 a#3");
    await queue.untilDrained();
  },

  async "record_limit splits a producer batch among members"(queue) {
    await queue.create(["a", "b", "c", "d"]);
    assert.equal(formatDeliveries(await take(queue.consumer(), 2)), "a#1 b#1");
    assert.equal(formatDeliveries(await take(queue.consumer(), 2)), "c#1 d#1");
  },

  async "batch_optimized acquires a whole batch, and close releases the unprocessed part"(queue) {
    await queue.create(["a", "b", "c", "d"]);
    const consumer = queue.consumer({ shareAcquireMode: "batch_optimized", maxPollRecords: 2 });
    for await (const batch of consumer.batches()) {
      assert.equal(formatDeliveries(batch), "a#1 b#1");
      void consumer.close();
      await queue.sleep(100);
    }
    await consumer.close();
    const [group] = await queue.kafka.admin().describeShareGroups([queue.name]);
    assert.deepEqual(group?.members, []);
    assert.equal(formatDeliveries(await take(queue.consumer(), 2)), "c#2 d#2");
  },

  async "a record cannot be accepted after close"(queue) {
    await queue.create(["a"]);
    const consumer = queue.consumer();
    const records = await take(consumer, 1);
    await consumer.close();
    await assert.rejects(consumer.accept(records), { code: "CLOSED" });
    await assert.rejects(consumer.poll(), { code: "CLOSED" });
    assert.equal(formatDeliveries(await take(queue.consumer(), 1)), "a#2");
  },

  async "renewal keeps a lock beyond its duration, even during a long poll"(queue) {
    await queue.create(["a"], shortLocks);
    const consumer = queue.explicitConsumer({ fetchMaxWaitMs: 20_000 });
    const records = await take(consumer, 1);
    assert.deepEqual(await consumer.poll({ timeoutMs: SHORT_LOCK_MS * 1.25 }), []);
    await consumer.accept(records);
    assert.ok(consumer.metrics()["locks-renewed-total"] > 0);
  },

  async "after maxLockRenewalMs the record is redelivered, and a late accept fails"(queue) {
    await queue.create(["a"], shortLocks);
    const slow = queue.consumer({ maxLockRenewalMs: SHORT_LOCK_MS / 2 });
    const [record] = await take(slow, 1);
    assert.equal(formatDeliveries(await take(queue.consumer(), 1)), "a#2");
    await queue.until(() => record!.lock.signal.aborted);
    await assert.rejects(slow.commit(), { code: "INVALID_RECORD_STATE" });
    await assert.rejects(slow.accept(record!), { code: "INVALID_RECORD_STATE" });
    assert.equal(slow.metrics()["acknowledgements-error-total"], 1);
  },

  async "a buffered record whose lock has expired is not delivered"(queue) {
    await queue.create(["a", "b"], { ...shortLocks, "share.renew.acknowledge.enable": "false" });
    const consumer = queue.explicitConsumer({ shareAcquireMode: "batch_optimized" });
    const [first] = await take(consumer, 1);
    await queue.until(() => !first!.lock.isHeld);
    assert.equal(formatDeliveries(await take(consumer, 2)), "a#2 b#2");
  },

  async "transaction markers and aborted records do not hold up the group"(queue) {
    await queue.create([], { "share.isolation.level": "read_committed" });
    const producer = queue.kafka.producer({ transactionalId: queue.name });
    const write = (value: string): Promise<void> =>
      producer.transaction(async (transaction) => {
        await transaction.send({ topic: queue.name, value });
        if (value === "aborted") throw new Error(value);
      });
    await write("a");
    await assert.rejects(write("aborted"), /aborted/);
    await write("b");
    // With one record per fetch, some responses hold only a marker.
    const consumer = queue.consumer({ maxPollRecords: 1 });
    const seen = collect(consumer);
    await Promise.race([
      seen,
      queue.until(() => consumer.metrics()["records-consumed-total"] >= 2),
    ]);
    await queue.untilDrained();
    consumer.stop();
    assert.equal(formatDeliveries(await seen), "a#1 b#1");
  },

  async "the error of an asynchronous serde affects only its record"(queue) {
    await queue.create(["1", "{", "3"]);
    const value = {
      async: true as const,
      serialize: () => Promise.reject(new Error("unused")),
      deserialize: async (bytes: Uint8Array) => JSON.parse(Buffer.from(bytes).toString()) as number,
    };
    const topics = [topic(queue.name, { value })];
    const consumer = queue.kafka.shareConsumer({
      groupId: queue.name,
      topics,
      shareAcknowledgementMode: "implicit",
    });
    const values: (number | null)[] = [];
    for await (const record of consumer) {
      if (record.offset === 1) {
        assert.throws(() => record.value, SyntaxError);
        await consumer.reject(record);
      } else if (values.push(record.value) === 2) consumer.stop();
    }
    assert.deepEqual(values, [1, 3]);
    await queue.untilDrained();
  },

  async "a topic that is created after the member has joined is consumed"(queue) {
    await queue.create(["a"]);
    const lateTopic = `${queue.name}.late`;
    const consumer = queue.consumer({
      topics: [queue.name, lateTopic],
      allowAutoCreateTopics: false,
    });
    await take(consumer, 1);
    await queue.kafka.admin().createTopic({ name: lateTopic });
    await queue.kafka.producer().send({ topic: lateTopic, value: "b" });
    assert.equal(formatDeliveries(await take(consumer, 1)), "b#1");
  },

  async "the id of a consumer group is rejected with a reason"(queue) {
    await queue.create(["a"]);
    const options = { groupId: queue.name, topics: [queue.name], autoOffsetReset: "earliest" };
    await queue.kafka.consumer(options).poll({ timeoutMs: 120_000 });
    await assert.rejects(take(queue.consumer(), 1), /another type of group/);
  },
};
