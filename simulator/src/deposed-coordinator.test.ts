import assert from "node:assert/strict";
import { test } from "node:test";
import { openConnection } from "@naru/connection";
import { errorByCode } from "@naru/protocol";
import { consumerGroupHeartbeatCall } from "@naru/protocol/messages/consumer-group-heartbeat";
import { endTxnCall } from "@naru/protocol/messages/end-txn";
import { BROKERS, CONTROLLER, SimulatedCluster } from "./simulated-cluster.ts";

const connecting = { clientId: "app", connectTimeoutMs: 2_000, requestTimeoutMs: 60_000 };

for (const { what, version, epochsAhead, answer } of [
  { what: "fence a later epoch", version: 5, epochsAhead: 1, answer: "PRODUCER_FENCED" },
  { what: "reject a later transaction", version: 5, epochsAhead: 0, answer: "INVALID_TXN_STATE" },
  { what: "acknowledge a later transaction", version: 4, epochsAhead: 0, answer: "NONE" },
]) {
  test(`a stale transaction coordinator does not ${what}`, async () => {
    const config = { "transaction.state.log.num.partitions": 1 };
    const cluster = new SimulatedCluster(1, { config });
    await cluster.run(async () => {
      const { clock, links } = cluster.sim;
      await cluster.startAll();
      const kafka = cluster.kafka("app");
      await kafka.admin().createTopic({ name: "t", replicationFactor: 3 });
      const producer = kafka.producer({ transactionalId: "shop" });
      await producer.transaction((tx) => tx.send({ topic: "t", value: "first" }));
      await clock.after(1_000);
      const [known] = await kafka.admin().describeTransactions(["shop"]);
      const { coordinatorId, producerId, producerEpoch } = known!;
      await kafka.close();
      const host = `b${coordinatorId}`;
      const runtime = cluster.machine("app");
      const connection = await openConnection({ host, port: 9092 }, { ...connecting, runtime });
      const end = { transactionalId: "shop", producerId, committed: true };
      const commit = async (): Promise<string> => {
        const draft = { ...end, producerEpoch: producerEpoch + epochsAhead };
        return errorByCode((await connection.request(endTxnCall, draft, { version })).errorCode);
      };

      assert.equal(await commit(), answer);
      links.partition([host], [...BROKERS.filter((name) => name !== host), CONTROLLER]);
      await clock.after(12_000);
      assert.equal(await commit(), "NOT_COORDINATOR");
    });
  });
}

test("a stale group coordinator returns NOT_COORDINATOR instead of rejecting a newer member", async () => {
  const cluster = new SimulatedCluster(1, { config: { "offsets.topic.num.partitions": 1 } });
  await cluster.run(async () => {
    const { clock, links } = cluster.sim;
    await cluster.startAll();
    const kafka = cluster.kafka("app");
    await kafka.admin().listConsumerGroupOffsets("workers");
    const { partitions } = await kafka.admin().describeTopic("__consumer_offsets");
    await kafka.close();
    const host = `b${partitions[0]!.leader}`;
    const runtime = cluster.machine("app");
    const connection = await openConnection({ host, port: 9092 }, { ...connecting, runtime });
    const heartbeat = async (): Promise<string> => {
      const draft = { groupId: "workers", memberId: "m", memberEpoch: 3 };
      return errorByCode((await connection.request(consumerGroupHeartbeatCall, draft)).errorCode);
    };

    assert.equal(await heartbeat(), "GROUP_ID_NOT_FOUND");
    links.partition([host], [...BROKERS.filter((name) => name !== host), CONTROLLER]);
    await clock.after(12_000);
    assert.equal(await heartbeat(), "NOT_COORDINATOR");
  });
});
