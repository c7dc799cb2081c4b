// Runs three services and three clients of examples/nestjs-kafkajs, and replaces one of each during
// the test. Uses Jest's `test` if it is defined, and node:test otherwise.
const assert = require("node:assert/strict");
const timers = require("node:timers/promises");
const { Kafka, PartitionAssigners } = require("kafkajs");
const { firstValueFrom } = require("rxjs");
const { billingService, news, shopClient } = require("./dist/billing.js");

const broker = process.env.BROKER;
const test = globalThis.test ?? require("node:test");
const three = (make) => Promise.all([make(), make(), make()]);

async function until(condition) {
  while (!(await condition())) await timers.setTimeout(25);
}

void test("events, requests and failures, with a rebalance in between", async () => {
  assert.ok(PartitionAssigners.cooperativeSticky, "kafkajs is the real KafkaJS");
  const [lines, statuses] = [new Set(), new Set()];
  news.subscribe((line) => lines.add(line));
  const startService = async () => {
    const service = await billingService(broker);
    service.status.subscribe((status) => statuses.add(status));
    await service.listen();
    return service;
  };
  const services = await three(startService);
  const shops = await three(() => shopClient(broker));
  let orderCount = 0;

  const placeOrders = () =>
    Promise.all(
      shops.flatMap((shop) =>
        [1, 2, 10].map((count) =>
          firstValueFrom(shop.emit("order.placed", { id: (orderCount += 1), count })),
        ),
      ),
    );
  const requestPrices = async () => {
    // NestJS loses replies if their partition moves, so wait until each client owns one.
    await until(
      () =>
        shops
          .map((shop) => shop.getConsumerAssignments()["order.price.reply"])
          .sort((a, b) => a - b)
          .join() === "0,1,2",
    );
    for (const shop of shops) {
      for (const count of [1, 2, 3])
        assert.equal((await firstValueFrom(shop.send("order.price", { count }))).total, 4 * count);
      await assert.rejects(firstValueFrom(shop.send("order.price", { count: 0 })), {
        message: "an order needs an item",
      });
    }
  };

  await requestPrices();
  await placeOrders();
  await Promise.all([services[0].close(), shops[0].close()]);
  [services[0], shops[0]] = await Promise.all([startService(), shopClient(broker)]);
  await placeOrders();
  await requestPrices();

  for (let id = 1; id <= orderCount; id += 1) {
    await until(() => lines.has(`order ${id}: billed`));
    assert.equal(lines.has(`order ${id}: the bank is busy`), id % 3 === 0);
  }
  await Promise.all([...services, ...shops].map((each) => each.close()));
  assert.equal(
    [...statuses].sort((a, b) => a.localeCompare(b)).join(),
    "connected,disconnected,rebalancing,stopped",
  );
  const admin = new Kafka({ brokers: [broker] }).admin();
  const [{ partitions }] = await admin.fetchOffsets({
    groupId: "billing-server",
    topics: ["order.placed"],
  });
  await admin.disconnect();
  assert.equal(
    partitions.reduce((sum, { offset }) => sum + Number(offset), 0),
    orderCount,
  );
});
