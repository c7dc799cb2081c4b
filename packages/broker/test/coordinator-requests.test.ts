// Edge cases of coordinator requests. The expected responses are those of Apache Kafka.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { errorByCode } from "@naru/protocol";
import { addPartitionsToTxnCall } from "@naru/protocol/messages/add-partitions-to-txn";
import { findCoordinatorCall } from "@naru/protocol/messages/find-coordinator";
import { TransactionalClient } from "./transactional-client.ts";
import { withSimulatedBroker } from "./world.ts";

const TRANSACTIONS = 1;
const KEYS_SINCE_VERSION = 4;
const few = { "transaction.state.log.num.partitions": 1, "offsets.topic.num.partitions": 1 };

describe("FindCoordinator", () => {
  test("returns no coordinators for an empty list of keys", () =>
    withSimulatedBroker(async ({ client }) => {
      for (let version = KEYS_SINCE_VERSION; version <= 6; version += 1) {
        const request = { keyType: TRANSACTIONS, coordinatorKeys: [] };
        const response = await client.wire.call(findCoordinatorCall, request, version);
        assert.deepEqual(response.coordinators, []);
      }
    }));

  test("sets errorMessage to NONE in a successful single-key response", () =>
    withSimulatedBroker(async ({ client }) => {
      const response = await client.wire.call(findCoordinatorCall, { key: "g", keyType: 0 }, 2);
      assert.deepEqual([response.errorCode, response.errorMessage], [0, "NONE"]);
    }));

  test("rejects an unknown key type with INVALID_REQUEST", () =>
    withSimulatedBroker(async ({ client }) => {
      const response = await client.wire.call(findCoordinatorCall, {
        keyType: 7,
        coordinatorKeys: ["k"],
      });
      const { errorCode, errorMessage } = response.coordinators[0]!;
      assert.equal(errorByCode(errorCode), "INVALID_REQUEST");
      assert.match(errorMessage ?? "", /malformed by the client library/);
    }));
});

describe("AddPartitionsToTxn", () => {
  // Otherwise a client could cause transaction markers to be written into a coordinator's log.
  test("rejects a client's request to add a partition of __transaction_state", () =>
    withSimulatedBroker(
      async ({ client }) => {
        await client.createTopic("orders");
        const producer = new TransactionalClient(client.wire, "t");
        await producer.init();
        const { producerId, producerEpoch } = producer;
        const response = await client.wire.call(
          addPartitionsToTxnCall,
          {
            v3AndBelowTransactionalId: "t",
            v3AndBelowProducerId: producerId,
            v3AndBelowProducerEpoch: producerEpoch,
            v3AndBelowTopics: ["__transaction_state", "orders"].map((name) => ({
              name,
              partitions: [0],
            })),
          },
          3,
        );
        const errors = response.resultsByTopicV3AndBelow.map(({ resultsByPartition }) =>
          errorByCode(resultsByPartition[0]!.partitionErrorCode),
        );
        assert.deepEqual(errors, ["TOPIC_AUTHORIZATION_FAILED", "OPERATION_NOT_ATTEMPTED"]);
      },
      { config: few },
    ));
});
