// Goal: a new client reaches its first acknowledgement in few round trips.
// Method: scripted brokers that delay every response, in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, codeOf } from "@naru/protocol";
import {
  decodeInitProducerIdRequest,
  encodeInitProducerIdResponse,
} from "@naru/protocol/messages/init-producer-id";
import { script } from "../scripted-broker.fixture.ts";
import { Producer } from "./producer.ts";
import { startLeaders } from "./scripted-leaders.fixture.ts";

const record = { topic: "t", value: "v" };

for (const [leader, roundTrips, connections] of [
  [1, 3, 1],
  [2, 4, 2],
] as const) {
  test(`the first idempotent send to broker ${leader} takes ${roundTrips} round trips`, async () => {
    const [cluster] = await startLeaders([leader], { brokerCount: 2 });
    cluster.roundTripMs = 100;
    const startMs = cluster.sim.clock.monotonicMs();
    await cluster.run(new Producer(cluster.client()).send(record));
    assert.equal(Math.round((cluster.sim.clock.monotonicMs() - startMs) / 100), roundTrips);
    assert.deepEqual(cluster.requests, ["Metadata@1", "InitProducerId@1", `Produce@${leader}`]);
    assert.equal(cluster.connectionCount, connections);
  });
}

test("a producer takes over the bootstrap connection, and other requests open a new one", async () => {
  const [cluster] = await startLeaders();
  cluster.roundTripMs = 1_000;
  const client = cluster.client();
  const producer = new Producer(client);
  await cluster.run(producer.send(record));
  await cluster.run(Promise.all([client.refresh(["t"]), producer.close()]));
  assert.equal(cluster.connectionCount, 2);
});

test("adoptConnection does not take a connection that another request is about to use", async () => {
  const [cluster] = await startLeaders();
  const client = cluster.client();
  await cluster.run(client.refresh([]));
  const refreshed = client.refresh([]);
  client.adoptConnection(1, "lane");
  client.closeLane("lane");
  await cluster.run(refreshed);
  assert.equal(cluster.connectionCount, 1);
});

test("a rejected prefetch of the producer id does not disable the producer", async () => {
  const [cluster, leaders] = await startLeaders();
  const granted = cluster.scripts.get(apis.InitProducerId.key)!;
  const errorCode = codeOf("CLUSTER_AUTHORIZATION_FAILED");
  cluster.on(
    apis.InitProducerId,
    script(decodeInitProducerIdRequest, encodeInitProducerIdResponse, () => ({
      throttleTimeMs: 0,
      errorCode,
      producerEpoch: -1,
    })),
  );
  cluster.topics.get("t")!.error = "TOPIC_AUTHORIZATION_FAILED";
  const client = cluster.client();
  const producer = new Producer(client);
  await assert.rejects(cluster.run(producer.send(record)), { code: "TOPIC_AUTHORIZATION_FAILED" });
  await cluster.run(cluster.sim.clock.after(1_000));

  cluster.on(apis.InitProducerId, granted);
  delete cluster.topics.get("t")!.error;
  await cluster.run(producer.send(record));
  assert.deepEqual(leaders.written.get(0), ["v"]);
});
