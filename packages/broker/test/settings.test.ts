// Tests in a complete broker that one setting of each kind takes effect.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { errorByCode } from "@naru/protocol";
import { describeProducersCall } from "@naru/protocol/messages/describe-producers";
import { incrementalAlterConfigsCall } from "@naru/protocol/messages/incremental-alter-configs";
import { metadataCall } from "@naru/protocol/messages/metadata";
import { orders } from "./crash-workload.ts";
import { batchOf, type TestClient } from "./test-client.ts";
import { withSimulatedBroker } from "./world.ts";

const BROKER_RESOURCE = 4;
const SET = 0;

async function setForAllBrokers(client: TestClient, name: string, value: string): Promise<string> {
  const configs = [{ name, configOperation: SET, value }];
  const resources = [{ resourceType: BROKER_RESOURCE, resourceName: "", configs }];
  const response = await client.wire.call(incrementalAlterConfigsCall, {
    resources,
    validateOnly: false,
  });
  return errorByCode(response.responses[0]!.errorCode);
}

async function producerCount(client: TestClient): Promise<number> {
  const topics = [{ name: orders.topic, partitionIndexes: [orders.partition] }];
  const response = await client.wire.call(describeProducersCall, { topics });
  return response.topics[0]!.partitions[0]!.activeProducers.length;
}

describe("broker settings", () => {
  test("producer.id.expiration.ms expires idle producers", () =>
    withSimulatedBroker(
      async ({ client, sim, broker }) => {
        await client.createTopic("orders");
        const producerId = await client.initProducerId();
        const sequence = { producerId, baseSequence: 0 };
        await client.produce(orders, batchOf(["a"], { timestamp: sim.clock.nowMs(), sequence }));
        await sim.clock.after(60_000);
        assert.equal(await producerCount(client), 1, "a day is the default");
        assert.equal(await setForAllBrokers(client, "producer.id.expiration.ms", "50000"), "NONE");
        await sim.clock.after(25_000);
        assert.equal(await producerCount(client), 1, "the expiration check has not run yet");
        await sim.clock.after(10_000);
        assert.equal(await producerCount(client), 0);
        await broker.close();
      },
      { config: { "producer.id.expiration.check.interval.ms": 90_000 } },
    ));

  test("a cluster-wide change of a topic default applies to open logs", () =>
    withSimulatedBroker(async ({ client, send, broker }) => {
      await client.createTopic("orders");
      assert.equal((await send(orders, "x".repeat(500))).error, "NONE");
      assert.equal(await setForAllBrokers(client, "message.max.bytes", "200"), "NONE");
      assert.equal((await send(orders, "x".repeat(500))).error, "MESSAGE_TOO_LARGE");
      assert.equal(await client.setTopicConfig("orders", "max.message.bytes", "1000"), "NONE");
      assert.equal((await send(orders, "x".repeat(500))).error, "NONE");
      await broker.close();
    }));

  test("topic deletion and automatic topic creation can be disabled", () =>
    withSimulatedBroker(
      async ({ client, broker }) => {
        await client.createTopic("orders");
        assert.equal(await client.deleteTopic("orders"), "TOPIC_DELETION_DISABLED");
        await client.wire.call(metadataCall, { topics: [{ name: "asked" }] });
        assert.deepEqual([...(await client.topics()).keys()], ["orders"]);
        await broker.close();
      },
      { config: { "delete.topic.enable": "false", "auto.create.topics.enable": "false" } },
    ));

  test("fetch.max.bytes limits a Fetch response below the client's own limit", () =>
    withSimulatedBroker(
      async ({ client, send, broker }) => {
        await client.createTopic("orders");
        for (const value of ["a", "b", "c"]) await send(orders, value.repeat(600));
        const first = await client.fetch(orders, 0);
        assert.deepEqual([...first.records.keys()], [0]);
        await broker.close();
      },
      { config: { "fetch.max.bytes": 1024 } },
    ));
});
