import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { errorByCode } from "@naru/protocol";
import { describeProducersCall } from "@naru/protocol/messages/describe-producers";
import { listOffsetsCall } from "@naru/protocol/messages/list-offsets";
import { writeTxnMarkersCall } from "@naru/protocol/messages/write-txn-markers";
import { connect } from "./crash-workload.ts";
import { GroupClient } from "./group-client.ts";
import {
  TransactionalClient,
  newVersions,
  oldVersions,
  readCommitted,
  stableOffset,
} from "./transactional-client.ts";
import type { WireClient } from "./wire-client.ts";
import { withSimulatedBroker, type BrokerFixture } from "./world.ts";

const orders = { topic: "orders", partition: 0 };
const config = {
  "transaction.state.log.num.partitions": 3,
  "offsets.topic.num.partitions": 3,
  "group.initial.rebalance.delay.ms": 10,
};

async function wireOf(world: BrokerFixture): Promise<WireClient> {
  return (await connect(world.sim, world.broker)).wire;
}

async function begun(
  world: BrokerFixture,
  transactionalId = "t",
  versions = newVersions,
): Promise<{ wire: WireClient; producer: TransactionalClient }> {
  const wire = await wireOf(world);
  await world.client.createTopic("orders");
  const producer = new TransactionalClient(wire, transactionalId, versions);
  await producer.init();
  return { wire, producer };
}

function transactionTest(
  name: string,
  script: (world: BrokerFixture) => Promise<void>,
  more = {},
): void {
  test(name, () =>
    withSimulatedBroker(
      async (world) => {
        await script(world);
        await world.broker.close();
      },
      { config: { ...config, ...more } },
    ),
  );
}

async function producersOf(wire: WireClient) {
  const request = { topics: [{ name: "orders", partitionIndexes: [0] }] };
  const response = await wire.call(describeProducersCall, request);
  return response.topics[0]!.partitions[0]!.activeProducers;
}

describe("transactional records", () => {
  transactionTest("are visible to read_committed after the commit", async (world) => {
    const { wire, producer } = await begun(world);
    assert.equal(await producer.produce(orders, "a"), "NONE");
    assert.equal(await producer.produce(orders, "b"), "NONE");
    const open = await readCommitted(wire, orders);
    assert.deepEqual([open.values, open.lastStableOffset, open.highWatermark], [[], 0, 2]);
    assert.equal(await producer.end("commit"), "NONE");
    await producer.init();
    const ended = await readCommitted(wire, orders);
    assert.deepEqual([ended.values, ended.lastStableOffset], [["a", "b"], 3]);
  });

  transactionTest("are hidden after an abort, and listed as aborted", async (world) => {
    const { wire, producer } = await begun(world);
    const { producerId } = producer;
    await producer.produce(orders, "a");
    assert.equal(await producer.end("abort"), "NONE");
    assert.equal(await producer.produce(orders, "b"), "NONE");
    assert.equal(await producer.end("commit"), "NONE");
    await producer.init();
    const read = await readCommitted(wire, orders);
    assert.deepEqual(read.values, ["b"]);
    assert.deepEqual(read.aborted, [{ producerId, firstOffset: 0 }]);
    const later = await readCommitted(wire, orders, { fetchOffset: 2 });
    assert.deepEqual([later.values, later.aborted], [["b"], []]);
  });

  transactionTest("complete a waiting read_committed fetch only on commit", async (world) => {
    const { producer } = await begun(world);
    await producer.produce(orders, "a");
    const reader = await wireOf(world);
    let read: readonly string[] | undefined;
    const reading = readCommitted(reader, orders, { maxWaitMs: 60_000 }).then(({ values }) => {
      read = values;
    });
    await producer.produce(orders, "b");
    await world.sim.clock.after(1_000);
    assert.equal(read, undefined);
    const before = world.sim.clock.nowMs();
    await producer.end("commit");
    await reading;
    assert.deepEqual(read, ["a", "b"]);
    assert.ok(world.sim.clock.nowMs() - before < 1_000, "well before the fetch timeout");
  });

  transactionTest(
    "from an old client are rejected until the partition is added to the transaction",
    async (world) => {
      const { wire, producer } = await begun(world, "t", oldVersions);
      assert.equal(await producer.produce(orders, "a"), "INVALID_TXN_STATE");
      assert.equal(await producer.addPartition(orders), "NONE");
      assert.equal(await producer.produce(orders, "a"), "NONE");
      assert.equal(await producer.end("commit"), "NONE");
      await producer.addPartition(orders);
      assert.equal(await producer.produce(orders, "b"), "NONE");
      assert.equal(await producer.end("commit"), "NONE");
      await producer.init();
      assert.deepEqual((await readCommitted(wire, orders)).values, ["a", "b"]);
    },
  );

  transactionTest("of two producers commit and abort independently", async (world) => {
    const { wire, producer: one } = await begun(world);
    const two = new TransactionalClient(wire, "u");
    await two.init();
    await one.produce(orders, "one");
    await two.produce(orders, "two");
    await one.end("commit");
    await one.init();
    const half = await readCommitted(wire, orders);
    assert.deepEqual([half.values, half.lastStableOffset], [["one"], 1]);
    await two.end("abort");
    await two.init();
    assert.deepEqual((await readCommitted(wire, orders)).values, ["one"]);
  });

  transactionTest("from a fenced producer are rejected", async (world) => {
    const { wire, producer: old } = await begun(world);
    await old.produce(orders, "a");
    const young = new TransactionalClient(wire, "t");
    await young.init();
    assert.equal(await old.produce(orders, "b"), "INVALID_PRODUCER_EPOCH");
    assert.equal(await young.produce(orders, "c"), "NONE");
    await young.end("commit");
    await young.init();
    assert.deepEqual((await readCommitted(wire, orders)).values, ["c"]);
  });

  transactionTest("are reported by DescribeProducers", async (world) => {
    const { wire, producer } = await begun(world);
    await world.send(orders, "plain");
    await producer.produce(orders, "a");
    const { producerId, producerEpoch } = producer;
    const [open] = await producersOf(wire);
    assert.deepEqual(
      [open?.producerId, open?.producerEpoch, open?.lastSequence, open?.coordinatorEpoch],
      [producerId, producerEpoch, 0, -1],
    );
    assert.equal(open?.currentTxnStartOffset, 1);
    await producer.end("commit");
    await producer.init();
    const [ended] = await producersOf(wire);
    assert.equal(ended?.producerEpoch, producerEpoch + 1, "the marker bumps the epoch");
    assert.deepEqual(
      [ended?.lastSequence, ended?.coordinatorEpoch, ended?.currentTxnStartOffset],
      [-1, 0, -1],
    );
  });

  transactionTest("stay uncommitted across a broker restart", async (world) => {
    const { producer } = await begun(world);
    await producer.produce(orders, "a");
    await world.broker.close();
    const again = await world.restart();
    const wire = await wireOf(again);
    assert.equal((await readCommitted(wire, orders)).lastStableOffset, 0);
    const successor = new TransactionalClient(wire, "t");
    await successor.init();
    const { values, lastStableOffset } = await readCommitted(wire, orders);
    assert.deepEqual([values, lastStableOffset], [[], 2]);
    await again.broker.close();
  });
});

describe("transactional offsets", () => {
  for (const versions of [newVersions, oldVersions]) {
    const name = `TxnOffsetCommit ${versions.commitOffsets}`;
    transactionTest(`take effect only on commit (${name})`, async (world) => {
      const { wire, producer } = await begun(world, "t", versions);
      await new GroupClient(wire).findCoordinator("g");
      const addOffsets = async (): Promise<void> => {
        if (versions === oldVersions) assert.equal(await producer.addOffsets("g"), "NONE");
      };
      await addOffsets();
      assert.equal(await producer.commitOffset("g", 5), "NONE");
      assert.equal(await stableOffset(wire, "g"), "UNSTABLE_OFFSET_COMMIT");
      const pending = await new GroupClient(wire).committed("g", { topic: "orders" });
      assert.equal(pending, -1, "without requireStable, the previous offset is returned");
      assert.equal(await producer.end("commit"), "NONE");
      await producer.init();
      assert.equal(await stableOffset(wire, "g"), 5);
      await addOffsets();
      assert.equal(await producer.commitOffset("g", 9), "NONE");
      assert.equal(await producer.end("abort"), "NONE");
      await producer.init();
      assert.equal(await stableOffset(wire, "g"), 5);
    });
  }

  transactionTest(
    "from an old client are rejected until the partition is added to the transaction",
    async (world) => {
      const { wire, producer } = await begun(world, "t", oldVersions);
      await new GroupClient(wire).findCoordinator("g");
      assert.equal(await producer.commitOffset("g", 5), "INVALID_TXN_STATE");
    },
  );

  transactionTest("are rejected for an empty group id or a deleted topic", async (world) => {
    const { wire, producer } = await begun(world);
    await new GroupClient(wire).findCoordinator("g");
    assert.equal(await producer.commitOffset("", 5), "INVALID_GROUP_ID");
    await world.client.deleteTopic("orders");
    assert.equal(await producer.commitOffset("g", 5), "UNKNOWN_TOPIC_OR_PARTITION");
  });

  transactionTest("from a fenced producer cause no coordinator reload", async (world) => {
    const { wire, producer: old } = await begun(world);
    await new GroupClient(wire).findCoordinator("g");
    await old.commitOffset("g", 5);
    const young = new TransactionalClient(wire, "t");
    await young.init();
    assert.equal(await old.commitOffset("g", 6), "INVALID_PRODUCER_EPOCH");
    assert.equal(await stableOffset(wire, "g"), -1);
    assert.ok(!world.lines.some((line) => line.includes("Reloading the state from the log")));
  });

  transactionTest("can be committed after a broker restart", async (world) => {
    const { wire: before, producer } = await begun(world);
    await new GroupClient(before).findCoordinator("g");
    await producer.commitOffset("g", 5);
    await world.broker.close();
    const again = await world.restart();
    const wire = await wireOf(again);
    await new GroupClient(wire).findCoordinator("g");
    assert.equal(await stableOffset(wire, "g"), "UNSTABLE_OFFSET_COMMIT");
    const late = new TransactionalClient(wire, "t");
    late.producerId = producer.producerId;
    late.producerEpoch = producer.producerEpoch;
    assert.equal(await late.end("commit"), "NONE");
    await late.init();
    assert.equal(await stableOffset(wire, "g"), 5);
    await again.broker.close();
  });
});

describe("WriteTxnMarkers", () => {
  transactionTest(
    "aborts a hanging transaction that no coordinator tracks",
    async (world) => {
      const wire = await wireOf(world);
      await world.client.createTopic("orders");
      const stranger = new TransactionalClient(wire, "unknown", oldVersions);
      stranger.producerId = 4_000;
      stranger.producerEpoch = 0;
      assert.equal(await stranger.produce(orders, "hanging"), "NONE");
      await world.send(orders, "plain");
      assert.deepEqual((await readCommitted(wire, orders)).values, []);
      const [hanging] = await producersOf(wire);
      // Builds the marker from the DescribeProducers response, as kafka-transactions.sh does.
      const marker = {
        producerId: hanging!.producerId,
        producerEpoch: hanging!.producerEpoch,
        coordinatorEpoch: Math.max(0, hanging!.coordinatorEpoch),
        transactionResult: false,
        topics: [{ name: "orders", partitionIndexes: [0, 7] }],
      };
      const response = await wire.call(writeTxnMarkersCall, { markers: [marker] });
      const { producerId, topics } = response.markers[0]!;
      assert.equal(producerId, 4_000);
      assert.deepEqual(
        topics[0]!.partitions.map(({ partitionIndex, errorCode }) => [
          partitionIndex,
          errorByCode(errorCode),
        ]),
        [
          [0, "NONE"],
          [7, "UNKNOWN_TOPIC_OR_PARTITION"],
        ],
      );
      assert.deepEqual((await readCommitted(wire, orders)).values, ["plain"]);
      const again = await wire.call(writeTxnMarkersCall, {
        markers: [{ ...marker, producerEpoch: -1 }],
      });
      const refused = again.markers[0]!.topics[0]!.partitions[0]!.errorCode;
      assert.equal(errorByCode(refused), "UNKNOWN_SERVER_ERROR", "the producer epoch is invalid");
      assert.deepEqual((await wire.call(writeTxnMarkersCall, { markers: [] })).markers, []);
    },
    { "transaction.partition.verification.enable": "false" },
  );

  transactionTest("commits pending group offsets", async (world) => {
    const { wire, producer } = await begun(world);
    await new GroupClient(wire).findCoordinator("g");
    await producer.commitOffset("g", 5);
    const marker = {
      producerId: producer.producerId,
      producerEpoch: producer.producerEpoch + 1,
      coordinatorEpoch: 0,
      transactionResult: true,
      transactionVersion: 2,
      topics: [{ name: "__consumer_offsets", partitionIndexes: [0, 1, 2] }],
    };
    const response = await wire.call(writeTxnMarkersCall, { markers: [marker] });
    for (const { errorCode } of response.markers[0]!.topics[0]!.partitions) {
      assert.equal(errorByCode(errorCode), "NONE");
    }
    assert.equal(await stableOffset(wire, "g"), 5);
  });
});

describe("ListOffsets", () => {
  transactionTest("returns the last stable offset for read_committed", async (world) => {
    const { wire, producer } = await begun(world);
    await world.send(orders, "plain");
    await producer.produce(orders, "a");
    await world.send(orders, "plain, too");
    const end = async (isolationLevel: number): Promise<number> => {
      const partitions = [{ partitionIndex: 0, timestamp: -1 }];
      const topics = [{ name: "orders", partitions }];
      const request = { replicaId: -1, isolationLevel, topics };
      return (await wire.call(listOffsetsCall, request)).topics[0]!.partitions[0]!.offset;
    };
    assert.deepEqual([await end(0), await end(1)], [3, 1]);
    await producer.end("commit");
    await producer.init();
    assert.deepEqual([await end(0), await end(1)], [4, 4]);
  });
});
