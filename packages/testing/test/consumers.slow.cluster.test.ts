// The application counts its completed handlers, which take a random time. The count is checked as
// soon as a wait returns. NARU_SEED_COUNT=100 runs more rounds.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { bySize, sample, slow } from "@naru/harness/test-size";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { startCluster, type TestKit } from "../src/index.ts";
import { LONG_TIMEOUT_MS, startLongTimeoutBroker } from "./long-timeouts.ts";
import { billingOptions, naruServices, services } from "./services.ts";

const ROUNDS = Number(process.env["NARU_SEED_COUNT"] ?? bySize({ small: 1, medium: 1, large: 2 }));
const topics = ["orders", "invoices", "parcels", "copies"].map((name) => ({
  name,
  numPartitions: 3,
}));

function slowHandlers(seed: number) {
  const { random } = simulatedRuntime({ seed });
  const handlers = {
    completed: 0,
    handle: async (forward: () => Promise<unknown>) => {
      await sleep(random.next() * 40);
      await forward();
      await sleep(random.next() * 20);
      handlers.completed += 1;
    },
  };
  return handlers;
}

for (const [name, start] of sample(Object.entries(services), 2)) {
  test(`${name}: a record sent after waitForGroup is processed by the time waitUntilConsumed returns`, async () => {
    for (let seed = 0; seed < ROUNDS; seed += 1) {
      const handlers = slowHandlers(seed);
      await using broker = await startLongTimeoutBroker({ topics: ["orders", "invoices"] });
      // A sender that is already connected is the most likely to overtake the consumer.
      await broker.send({ topic: "warm-up", value: "" });
      await using _service = await start({ ...billingOptions(broker), ...handlers });
      await broker.waitForGroup("billing");
      await broker.send({ topic: "orders", key: "1", value: "book" });
      await broker.waitUntilConsumed("billing");
      assert.equal(handlers.completed, 1);
      assert.partialDeepStrictEqual(await broker.records("invoices"), [
        { key: "1", value: "book" },
      ]);
    }
  });

  const runChain = async (broker: TestKit & { bootstrapServers: string }, seed: number) => {
    const handlers = slowHandlers(seed);
    const options = { ...billingOptions(broker), ...handlers };
    await using _billing = await start(options);
    await using _shipping = await start({
      ...options,
      groupId: "shipping",
      from: "invoices",
      to: "parcels",
    });
    await using _audit = await start({ ...options, groupId: "audit", to: "copies" });
    const groups = ["shipping", "billing", "audit"];
    await broker.waitForGroup(groups);
    await broker.send(
      [0, 0, 1].map((partition) => ({ topic: "orders", partition, key: "1", value: "book" })),
    );
    await broker.waitUntilConsumed(groups);
    assert.equal(handlers.completed, 9);
    assert.equal((await broker.records("parcels")).length, 3);
  };

  test(`${name}: waitUntilConsumed waits for chained and parallel groups that share a client ID`, async () => {
    for (let seed = 0; seed < ROUNDS; seed += 1) {
      await using broker = await startLongTimeoutBroker({ topics });
      await runChain(broker, seed);
    }
  });

  test(`${name}: waitUntilConsumed waits for chained groups on a cluster`, async () => {
    const config = {
      "broker.session.timeout.ms": LONG_TIMEOUT_MS,
      "replica.lag.time.max.ms": LONG_TIMEOUT_MS,
    };
    await using cluster = await startCluster({ topics, config, timeoutMs: LONG_TIMEOUT_MS });
    await runChain(cluster, 0);
  });
}

test(
  "a forced rebalance makes every kind of member rejoin",
  { ...slow, concurrency: true },
  async (t) => {
    const tests = Object.entries(services).map(([name, start]) =>
      t.test(name, async () => {
        await using broker = await startLongTimeoutBroker({ topics });
        await using _service = await start(billingOptions(broker));
        await broker.waitForGroup("billing");
        const rebalance = await broker.forceRebalance("billing");
        await broker.waitForGroup("billing");
        assert.equal(rebalance.count, 1);
        await broker.send({ topic: "orders", value: "book" });
        await broker.waitUntilConsumed("billing");
        assert.equal((await broker.records("invoices")).length, 1);
      }),
    );
    await Promise.all(tests);
  },
);

// Without the test broker's signal, closing takes 14 to 60 s.
const promptly = { timeout: 12_000 };
for (const [name, start] of Object.entries(naruServices)) {
  test(
    `${name}: a client closes after its broker, even if a handler is sending`,
    promptly,
    async () => {
      const broker = await startLongTimeoutBroker({ topics });
      const received = Promise.withResolvers<void>();
      const handle = async (forward: () => Promise<unknown>): Promise<void> => {
        received.resolve();
        await broker.closed;
        await forward().catch(() => {});
      };
      await using _service = await start({ ...billingOptions(broker), handle });
      await broker.waitForGroup("billing");
      await broker.send({ topic: "orders", value: "book" });
      await received.promise;
      await broker.close();
      assert.match((await broker.connectedClients()).join(), /^(naru|kafkajs)$/);
    },
  );
}
