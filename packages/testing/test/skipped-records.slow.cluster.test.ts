import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { startLongTimeoutBroker, assertTimesOut } from "./long-timeouts.ts";
import { billingOptions, services, unpreparedShareConsumer } from "./services.ts";

const topics = ["orders", "invoices"];
const book = { topic: "orders", value: "book" };

const protocolConsumer = "Naru's consumer with the consumer protocol";

for (const [name, start] of Object.entries({
  KafkaJS: services.KafkaJS,
  [protocolConsumer]: services[protocolConsumer],
  "a share consumer that does not prepare its group": unpreparedShareConsumer,
})) {
  test(`${name}: a skipped record fails the wait, even after later commits`, async () => {
    await using broker = await startLongTimeoutBroker({ topics });
    await broker.send(book);
    await using _service = await start(billingOptions(broker));

    await assert.rejects(broker.waitUntilConsumed("billing"), /skipped orders-0 at offset 0/);
    await broker.waitUntilConsumed("billing", { skippedRecords: "ignore" });

    await broker.send(book);
    await assert.rejects(broker.waitUntilConsumed("billing"), /skipped orders-0 at offset 0/);
    assert.equal((await broker.records("invoices")).length, 1);
  });

  test(`${name}: deleted records and a restart do not count as skipping`, async () => {
    await using broker = await startLongTimeoutBroker({ topics });
    await using kafka = new Kafka(broker.clientOptions());
    await broker.send(book);
    await kafka.admin().deleteRecords([{ topic: "orders", partition: 0, beforeOffset: 1 }]);

    for (const count of [1, 2]) {
      await using _service = await start(billingOptions(broker));
      await broker.waitForGroup("billing");
      await broker.send(book);
      await broker.waitUntilConsumed("billing");
      assert.equal((await broker.records("invoices")).length, count);
    }
  });

  test(`${name}: starting at a committed offset does not count as skipping`, async () => {
    await using broker = await startLongTimeoutBroker({ topics });
    await using kafka = new Kafka(broker.clientOptions());
    await broker.send([book, book]);
    const offsets = [{ topic: "orders", partition: 0, offset: 1, startOffset: 1 }];
    if (name.includes("share")) await kafka.admin().alterShareGroupOffsets("billing", offsets);
    else await kafka.admin().alterConsumerGroupOffsets("billing", offsets);

    await using _service = await start(billingOptions(broker));
    await broker.waitUntilConsumed("billing");
    assert.equal((await broker.records("invoices")).length, 1);
  });
}

test("a client's lookup of the end offset does not turn a commit or a seek into a skip", async () => {
  const partition = { topic: "orders", partition: 0 };
  for (const start of ["commit", "seek"]) {
    await using broker = await startLongTimeoutBroker({ topics });
    await using kafka = new Kafka(broker.clientOptions());
    await broker.send([book, book]);
    await kafka.admin().listOffsets([{ ...partition, spec: "latest" }]);
    if (start === "commit")
      await kafka.admin().alterConsumerGroupOffsets("billing", [{ ...partition, offset: 2 }]);

    await using consumer = kafka.consumer({
      groupId: "billing",
      topics: ["orders"],
      onPartitionsAssigned() {
        if (start === "seek") consumer.seek({ ...partition, offset: 1 });
      },
    });
    const running = consumer.forEach(() => {});
    await broker.waitForGroup("billing");
    await broker.waitUntilConsumed("billing");
    consumer.stop();
    await running;
  }
});

test("a reset of an out-of-range commit to the latest offset is a skip", async () => {
  await using broker = await startLongTimeoutBroker({ topics });
  await using kafka = new Kafka(broker.clientOptions());
  await broker.send([book, book]);
  const commit = { topic: "orders", partition: 0, offset: 50 };
  await kafka.admin().alterConsumerGroupOffsets("billing", [commit]);

  const options = { groupId: "billing", topics: ["orders"], autoOffsetReset: "latest" } as const;
  await using consumer = kafka.consumer(options);
  const handled = Promise.withResolvers<void>();
  const running = consumer.forEach(() => handled.resolve());
  while (consumer.assignment().length === 0 || consumer.position(commit) !== 2)
    await kafka.runtime.clock.after(10);
  await broker.send(book);
  await handled.promise;

  await assert.rejects(broker.waitUntilConsumed("billing"), /skipped orders-0 at offset 0/);
  consumer.stop();
  await running;
});

test("a timeout names a consumer that ignored its committed offset", async () => {
  await using broker = await startLongTimeoutBroker({ topics });
  await using kafka = new Kafka(broker.clientOptions());
  await broker.send(book);
  await kafka
    .admin()
    .alterConsumerGroupOffsets("billing", [{ topic: "orders", partition: 0, offset: 0 }]);

  await using _service = await services.Platformatic(billingOptions(broker));
  await assertTimesOut(
    (o) => broker.waitUntilConsumed("billing", o),
    /started at offset 1 instead/,
  );
});
