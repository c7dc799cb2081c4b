import assert from "node:assert/strict";
import { test } from "node:test";
import { errorByCode, ONE_UUID } from "@naru/protocol";
import { consumerGroupHeartbeatCall } from "@naru/protocol/messages/consumer-group-heartbeat";
import { metadataCall } from "@naru/protocol/messages/metadata";
import { txnOffsetCommitCall } from "@naru/protocol/messages/txn-offset-commit";
import { GroupClient } from "./group-client.ts";
import { stableOffset, TransactionalClient } from "./transactional-client.ts";
import { withSimulatedBroker } from "./world.ts";

const config = { "transaction.state.log.num.partitions": 1, "offsets.topic.num.partitions": 1 };

test("TxnOffsetCommit v6 identifies topics by id, and returns more specific group errors than v5", () =>
  withSimulatedBroker(
    async ({ client }) => {
      const { wire } = client;
      await client.createTopic("orders");
      const { topics } = await wire.call(metadataCall, { topics: null });
      const producer = new TransactionalClient(wire);
      await producer.init();
      await new GroupClient(wire).findCoordinator("g");
      const commit = async (version: number, member = {}, topicIds = [topics[0]!.topicId]) => {
        const partitions = [0, 1].map((partitionIndex) => ({
          partitionIndex,
          committedOffset: 7,
          committedMetadata: null,
        }));
        const request = {
          transactionalId: "t",
          groupId: "g",
          producerId: producer.producerId,
          producerEpoch: producer.producerEpoch,
          ...member,
          topics: topicIds.map((topicId) => ({ name: "orders", topicId, partitions })),
        };
        const response = await wire.call(txnOffsetCommitCall, request, version);
        if (version >= 6)
          assert.deepEqual(
            response.topics.map(({ topicId }) => topicId),
            topicIds,
          );
        return response.topics.flatMap((topic) =>
          topic.partitions.map(({ errorCode }) => errorByCode(errorCode)),
        );
      };

      const stale = { memberId: "m", generationId: 99 };
      assert.equal((await commit(5, stale))[0], "ILLEGAL_GENERATION");
      assert.equal((await commit(6, stale))[0], "GROUP_ID_NOT_FOUND");
      const subscription = { subscribedTopicNames: ["orders"], topicPartitions: [] };
      const join = { groupId: "g", memberId: "m", memberEpoch: 0, rebalanceTimeoutMs: 30_000 };
      await wire.call(consumerGroupHeartbeatCall, { ...join, ...subscription });
      assert.equal((await commit(5, stale))[0], "ILLEGAL_GENERATION");
      assert.equal((await commit(6, stale))[0], "STALE_MEMBER_EPOCH");

      assert.deepEqual(await commit(6, {}, [ONE_UUID, topics[0]!.topicId]), [
        "UNKNOWN_TOPIC_ID",
        "UNKNOWN_TOPIC_ID",
        "NONE",
        "UNKNOWN_TOPIC_OR_PARTITION",
      ]);
      assert.equal(await producer.end("commit"), "NONE");
      await new GroupClient(wire).findCoordinator("g");
      assert.equal(await stableOffset(wire, "g"), 7);
    },
    { config },
  ));
