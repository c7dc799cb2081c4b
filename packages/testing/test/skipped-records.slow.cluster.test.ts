import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { startLongTimeoutBroker, assertTimesOut } from "./long-timeouts.ts";
import { billingOptions, services } from "./services.ts";

const topics = ["orders", "invoices"];
const book = { topic: "orders", value: "book" };
const FAIL = { skippedRecords: "fail" } as const;

for (const name of [
  "KafkaJS",
  "Naru's consumer with the consumer protocol",
  "Naru's share consumer",
] as const) {
  const start = services[name];

  test(`${name}: a skipped record is reported, even after later commits`, async (t) => {
    const { mock } = t.mock.method(process, "emitWarning", () => {});
    const warningCount = (): number =>
      mock.calls.filter((call) => String(call.arguments[0]).includes("skipped")).length;
    await using broker = await startLongTimeoutBroker({ topics });
    await broker.send(book);
    await using _service = await start(billingOptions(broker));

    for (const [skippedRecords, count] of [
      ["ignore", 0],
      [undefined, 1],
      ["warn", 1],
    ] as const) {
      await broker.waitUntilConsumed("billing", { skippedRecords });
      assert.equal(warningCount(), count);
    }

    await broker.send(book);
    await assert.rejects(broker.waitUntilConsumed("billing", FAIL), /skipped orders-0 at offset 0/);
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
      await broker.waitUntilConsumed("billing", FAIL);
      assert.equal((await broker.records("invoices")).length, count);
    }
  });

  if (name.includes("share")) continue;
  test(`${name}: starting at a committed offset does not count as skipping`, async () => {
    await using broker = await startLongTimeoutBroker({ topics });
    await using kafka = new Kafka(broker.clientOptions());
    await broker.send([book, book]);
    await kafka
      .admin()
      .alterConsumerGroupOffsets("billing", [{ topic: "orders", partition: 0, offset: 1 }]);

    await using _service = await start(billingOptions(broker));
    await broker.waitUntilConsumed("billing", FAIL);
    assert.equal((await broker.records("invoices")).length, 1);
  });
}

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
