// The broker is real. An idle producer is scripted to fail, which no request can cause on demand.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { Kafka } from "@naru/client";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { ListenerTransactions } from "./listener-transactions.ts";

const broker = { config: { "transaction.state.log.num.partitions": 1 } };

/** Returns a pool with one idle producer, whose next transaction fails to begin. */
async function poolWithFailingProducer(context: TestContext, kafka: Kafka, traits: object) {
  const created = context.mock.method(kafka, "producer");
  const options = { kafka, logger: kafka.logger, idPrefix: "g", handlerTimeoutMs: 10_000 };
  const pool = new ListenerTransactions(options);
  await pool.check();

  const error = Object.assign(new Error("cannot begin"), traits);
  const fail = () => Promise.reject(error);
  context.mock.method(created.mock.calls[0]!.result!, "beginTransaction", fail, { times: 1 });
  return { pool, producerCount: () => created.mock.callCount() };
}

test("an idle producer with a fatal error is replaced without failing the transaction", (context) =>
  withSimulatedBroker(
    1,
    async (_sim, kafka) => {
      const { pool, producerCount } = await poolWithFailingProducer(context, kafka, {
        fatal: true,
      });
      await pool.begin();
      assert.equal(producerCount(), 2);
    },
    broker,
  ));

test("an idle producer with another error fails the transaction, and is used again", (context) =>
  withSimulatedBroker(
    1,
    async (_sim, kafka) => {
      const { pool, producerCount } = await poolWithFailingProducer(context, kafka, {});
      await assert.rejects(pool.begin(), /cannot begin/);
      await pool.begin();
      assert.equal(producerCount(), 1);
    },
    broker,
  ));

test("a producer is not replaced after the pool has closed", (context) =>
  withSimulatedBroker(
    1,
    async (_sim, kafka) => {
      const { pool, producerCount } = await poolWithFailingProducer(context, kafka, {
        fatal: true,
      });
      await Promise.all([assert.rejects(pool.begin(), { code: "CLOSED" }), pool.close()]);
      assert.equal(producerCount(), 1);
    },
    broker,
  ));
