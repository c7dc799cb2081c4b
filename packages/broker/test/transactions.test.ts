// Tests the transaction coordinator in a complete broker: its topic, all API versions, and
// restarts.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { errorByCode, type ErrorName } from "@naru/protocol";
import { addOffsetsToTxnCall } from "@naru/protocol/messages/add-offsets-to-txn";
import { addPartitionsToTxnCall } from "@naru/protocol/messages/add-partitions-to-txn";
import { describeConfigsCall } from "@naru/protocol/messages/describe-configs";
import { describeTransactionsCall } from "@naru/protocol/messages/describe-transactions";
import { endTxnCall } from "@naru/protocol/messages/end-txn";
import { findCoordinatorCall } from "@naru/protocol/messages/find-coordinator";
import { initProducerIdCall } from "@naru/protocol/messages/init-producer-id";
import {
  listTransactionsCall,
  type ListTransactionsRequestDraft,
} from "@naru/protocol/messages/list-transactions";
import { metadataCall } from "@naru/protocol/messages/metadata";
import { connect } from "./crash-workload.ts";
import { TransactionalClient, oldVersions, readCommitted } from "./transactional-client.ts";
import type { WireClient } from "./wire-client.ts";
import { withSimulatedBroker, type BrokerFixture } from "./world.ts";

const orders = { topic: "orders", partition: 0 };
const few = {
  "transaction.state.log.num.partitions": 3,
  "offsets.topic.num.partitions": 3,
  // The test records have timestamps from 1970.
  "log.retention.ms": -1,
};
const TRANSACTIONS = 1;
const KEYS_SINCE_VERSION = 4;
const TOPIC_RESOURCE = 2;

async function wireOf(world: BrokerFixture): Promise<WireClient> {
  return (await connect(world.sim, world.broker)).wire;
}

function versionsOf({ api }: { api: { minVersion: number; maxVersion: number } }): number[] {
  const count = api.maxVersion - api.minVersion + 1;
  return Array.from({ length: count }, (_, index) => api.minVersion + index);
}

async function find(wire: WireClient, key: string, version: number): Promise<ErrorName> {
  const isBatch = version >= KEYS_SINCE_VERSION;
  const keys = isBatch ? { coordinatorKeys: [key] } : { key };
  const response = await wire.call(
    findCoordinatorCall,
    { keyType: TRANSACTIONS, ...keys },
    version,
  );
  return errorByCode((isBatch ? response.coordinators[0]! : response).errorCode);
}

async function stateOf(wire: WireClient, transactionalId: string): Promise<string> {
  const request = { transactionalIds: [transactionalId] };
  const { transactionStates } = await wire.call(describeTransactionsCall, request);
  const { errorCode, transactionState, producerEpoch, topics } = transactionStates[0]!;
  const names = topics.flatMap(({ topic, partitions }) => partitions.map((p) => `${topic}-${p}`));
  return errorCode === 0
    ? `${transactionState} in epoch ${producerEpoch} [${names.join(", ")}]`
    : errorByCode(errorCode);
}

async function list(
  wire: WireClient,
  request: Partial<ListTransactionsRequestDraft>,
  version = 2,
): Promise<string[]> {
  const filters = { stateFilters: [], producerIdFilters: [], ...request };
  const response = await wire.call(listTransactionsCall, filters, version);
  if (response.errorCode !== 0) return [errorByCode(response.errorCode)];
  const unknown = response.unknownStateFilters.map((name) => `no state ${name}`);
  return [...response.transactionStates.map((each) => each.transactionalId).toSorted(), ...unknown];
}

function brokerTest(
  name: string,
  script: (world: BrokerFixture) => Promise<void>,
  config = {},
): void {
  test(name, () =>
    withSimulatedBroker(
      async (world) => {
        await script(world);
        await world.broker.close();
      },
      { config: { ...few, ...config } },
    ),
  );
}

describe("the __transaction_state topic", () => {
  brokerTest("is created on first use, with Kafka's settings", async (world) => {
    const wire = await wireOf(world);
    assert.equal(await stateOf(wire, "t"), "NOT_COORDINATOR");
    assert.deepEqual(await list(wire, {}), []);
    for (const version of versionsOf(findCoordinatorCall).slice(1)) {
      assert.equal(await find(wire, "t", version), "NONE", `FindCoordinator ${version}`);
    }
    const resources = [
      {
        resourceType: TOPIC_RESOURCE,
        resourceName: "__transaction_state",
        configurationKeys: null,
      },
    ];
    const { results } = await wire.call(describeConfigsCall, { resources }, 4);
    const values = new Map(results[0]!.configs.map((each) => [each.name, each.value]));
    assert.equal(values.get("cleanup.policy"), "compact");
    assert.equal(values.get("compression.type"), "uncompressed");
    assert.equal(values.get("segment.bytes"), "104857600");
    assert.equal(values.get("unclean.leader.election.enable"), "false");
    assert.equal(values.get("min.insync.replicas"), "1");
    const { topics } = await wire.call(metadataCall, {
      topics: [{ name: "__transaction_state" }],
    });
    assert.deepEqual([topics[0]!.partitions.length, topics[0]!.isInternal], [3, true]);
  });

  brokerTest(
    "cannot have more replicas than there are brokers",
    async (world) => {
      const wire = await wireOf(world);
      assert.equal(await find(wire, "t", 6), "COORDINATOR_NOT_AVAILABLE");
      assert.ok(world.lines.some((line) => line.includes("__transaction_state could not be")));
    },
    { "transaction.state.log.replication.factor": 3 },
  );

  brokerTest(
    "accepts writes when transaction.state.log.min.isr exceeds its replication factor",
    async (world) => {
      const wire = await wireOf(world);
      assert.equal(await find(wire, "t", 6), "NONE");
      const request = { transactionalId: "t", transactionTimeoutMs: 1_000 };
      const response = await wire.call(initProducerIdCall, request, 5);
      assert.equal(errorByCode(response.errorCode), "NONE");
    },
    { "transaction.state.log.min.isr": 2 },
  );
});

describe("transactions", () => {
  brokerTest("begin and end in every API version", async (world) => {
    const wire = await wireOf(world);
    await world.client.createTopic("orders");
    for (const version of versionsOf(endTxnCall)) {
      const id = `end ${version}`;
      const producer = new TransactionalClient(wire, id, { ...oldVersions, end: version });
      await producer.init();
      assert.equal(await producer.addPartition(orders), "NONE");
      assert.equal(await stateOf(wire, id), "Ongoing in epoch 0 [orders-0]");
      assert.equal(await producer.end("commit"), "NONE");
      assert.equal(producer.producerEpoch, version === 5 ? 1 : 0);
    }
    // The markers are written after EndTxn has returned.
    await world.sim.clock.after(100);
    const request = { transactionalId: "end 5", transactionTimeoutMs: 60_000 };
    for (const version of versionsOf(initProducerIdCall).filter((each) => each <= 5)) {
      const response = await wire.call(initProducerIdCall, request, version);
      assert.deepEqual(
        [errorByCode(response.errorCode), response.producerEpoch],
        ["NONE", version + 2],
      );
    }
    const { producerId, producerEpoch } = await wire.call(initProducerIdCall, request, 5);
    const who = { transactionalId: "end 5", producerId, producerEpoch, groupId: "g" };
    // No FindCoordinator was sent for the group, so __consumer_offsets does not exist yet.
    for (const version of versionsOf(addOffsetsToTxnCall)) {
      const response = await wire.call(addOffsetsToTxnCall, who, version);
      assert.equal(errorByCode(response.errorCode), "NONE", `AddOffsetsToTxn ${version}`);
      const fenced = await wire.call(addOffsetsToTxnCall, { ...who, producerEpoch: 0 }, version);
      const expected = version < 2 ? "INVALID_PRODUCER_EPOCH" : "PRODUCER_FENCED";
      assert.equal(errorByCode(fenced.errorCode), expected, `AddOffsetsToTxn ${version}`);
    }
  });

  brokerTest(
    "add either all or none of the partitions in an AddPartitionsToTxn request",
    async (world) => {
      const wire = await wireOf(world);
      await world.client.createTopic("orders");
      const producer = new TransactionalClient(wire, "t", oldVersions);
      await producer.init();
      const add = async (version: number, partitions: number[]): Promise<ErrorName[]> => {
        const topics = [{ name: "orders", partitions }];
        const { producerId, producerEpoch } = producer;
        const response = await wire.call(
          addPartitionsToTxnCall,
          version < 4
            ? {
                v3AndBelowTransactionalId: "t",
                v3AndBelowProducerId: producerId,
                v3AndBelowProducerEpoch: producerEpoch,
                v3AndBelowTopics: topics,
              }
            : { transactions: [{ transactionalId: "t", producerId, producerEpoch, topics }] },
          version,
        );
        const [topic] =
          response.resultsByTransaction[0]?.topicResults ?? response.resultsByTopicV3AndBelow;
        return topic!.resultsByPartition.map((each) => errorByCode(each.partitionErrorCode));
      };
      const refused = ["OPERATION_NOT_ATTEMPTED", "UNKNOWN_TOPIC_OR_PARTITION"];
      for (const version of versionsOf(addPartitionsToTxnCall)) {
        assert.deepEqual(await add(version, [0, 9]), refused, `AddPartitionsToTxn ${version}`);
        assert.equal((await stateOf(wire, "t")).split(" ")[0], version === 0 ? "Empty" : "Ongoing");
        assert.deepEqual(await add(version, [0]), ["NONE"], `AddPartitionsToTxn ${version}`);
      }
    },
  );

  brokerTest("can be verified in batches with verifyOnly", async (world) => {
    const wire = await wireOf(world);
    await world.client.createTopic("orders");
    const producer = new TransactionalClient(wire, "t", oldVersions);
    await producer.init();
    const { producerId, producerEpoch } = producer;
    const topics = [{ name: "orders", partitions: [0] }];
    const verify = { transactionalId: "t", producerId, producerEpoch, verifyOnly: true, topics };
    const transactions = [verify, { ...verify, transactionalId: "nobody" }];
    const send = async (): Promise<ErrorName[]> => {
      const response = await wire.call(addPartitionsToTxnCall, { transactions }, 5);
      return response.resultsByTransaction.map(({ topicResults }) =>
        errorByCode(topicResults[0]!.resultsByPartition[0]!.partitionErrorCode),
      );
    };
    assert.deepEqual(await send(), ["TRANSACTION_ABORTABLE", "INVALID_PRODUCER_ID_MAPPING"]);
    await producer.addPartition(orders);
    assert.deepEqual(await send(), ["NONE", "INVALID_PRODUCER_ID_MAPPING"]);
  });

  brokerTest("are listed by state, producer, duration and id", async (world) => {
    const wire = await wireOf(world);
    await world.client.createTopic("orders");
    const a = new TransactionalClient(wire, "a");
    const b = new TransactionalClient(wire, "b");
    await a.init();
    await b.init();
    assert.equal(await b.produce(orders, "x"), "NONE");
    await world.sim.clock.after(5_000);
    for (const version of versionsOf(listTransactionsCall)) {
      assert.deepEqual(await list(wire, {}, version), ["a", "b"]);
      assert.deepEqual(await list(wire, { stateFilters: ["Ongoing"] }, version), ["b"]);
      assert.deepEqual(await list(wire, { producerIdFilters: [a.producerId] }, version), ["a"]);
    }
    assert.deepEqual(await list(wire, { stateFilters: ["ongoing"] }), ["no state ongoing"]);
    assert.deepEqual(await list(wire, { stateFilters: ["Ongoing"], durationFilter: 4_000 }), ["b"]);
    assert.deepEqual(await list(wire, { stateFilters: ["Ongoing"], durationFilter: 9_000 }), []);
    assert.deepEqual(await list(wire, { transactionalIdPattern: "a.?" }), ["a"]);
    assert.deepEqual(await list(wire, { transactionalIdPattern: "[ab]" }), ["a", "b"]);
    assert.deepEqual(await list(wire, { transactionalIdPattern: "(" }), [
      "INVALID_REGULAR_EXPRESSION",
    ]);
    assert.equal(await stateOf(wire, "nobody"), "TRANSACTIONAL_ID_NOT_FOUND");
    assert.equal(await stateOf(wire, ""), "INVALID_REQUEST");
  });

  test("that are open during a broker crash are aborted when they time out", () =>
    withSimulatedBroker(
      async (world) => {
        const wire = await wireOf(world);
        await world.client.createTopic("orders");
        const producer = new TransactionalClient(wire, "t");
        await producer.init(60_000);
        await producer.produce(orders, "lost");
        world.machine.crash();
        const next = await world.restart(world.machine.disk.crash(world.sim.node("x").random));
        const again = await wireOf(next);
        assert.equal(await stateOf(again, "t"), "Ongoing in epoch 0 [orders-0]");
        await world.sim.clock.after(75_000);
        assert.equal(await stateOf(again, "t"), "CompleteAbort in epoch 1 []");
        const read = await readCommitted(again, orders);
        assert.deepEqual([read.values, read.lastStableOffset], [[], 2]);
        const other = new TransactionalClient(again, "t");
        await other.init();
        assert.equal(other.producerEpoch, 2);
        assert.equal(await other.produce(orders, "kept"), "NONE");
        assert.equal(await other.end("commit"), "NONE");
        await next.broker.close();
        const last = await next.restart();
        const reader = await wireOf(last);
        // The commit was decided before the shutdown, but its marker may be written only now.
        await world.sim.clock.after(1_000);
        assert.deepEqual((await readCommitted(reader, orders, { fetchOffset: 2 })).values, [
          "kept",
        ]);
        assert.match(await stateOf(reader, "t"), /^CompleteCommit in epoch 3/);
        await last.broker.close();
      },
      { config: few },
    ));
});
