import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, type ApiDefinition, type Writer } from "@naru/protocol";
import { encodeAddPartitionsToTxnResponse } from "@naru/protocol/messages/add-partitions-to-txn";
import { encodeEndTxnResponse } from "@naru/protocol/messages/end-txn";
import { encodeInitProducerIdResponse } from "@naru/protocol/messages/init-producer-id";
import { encodeProduceResponse } from "@naru/protocol/messages/produce";
import { Producer } from "../producer/producer.ts";
import { TOPIC_ID } from "../scripted-broker.fixture.ts";
import { startCoordinator } from "./scripted-transactions.fixture.ts";

const producerId = 2n ** 62n + 12_345n;
const idBytes = Buffer.from(producerId.toString(16), "hex");
const ok = { throttleTimeMs: 0, errorCode: 0, producerId, producerEpoch: 0 };

for (const level of [1, 2]) {
  test(`requests carry a producer id beyond 2^53 exactly, at transaction.version ${level}`, async () => {
    const [cluster] = await startCoordinator(level);
    const withId: string[] = [];
    const on = (api: ApiDefinition, respond: (writer: Writer, version: number) => void): void =>
      cluster.on(api, async (reader, writer, version) => {
        const bytes = Array.from({ length: reader.remaining }, () => reader.int8("byte"));
        if (Buffer.from(bytes).includes(idBytes)) withId.push(api.name);
        respond(writer, version);
        return undefined;
      });
    on(apis.InitProducerId, (writer, version) => encodeInitProducerIdResponse(writer, ok, version));
    on(apis.EndTxn, (writer, version) => encodeEndTxnResponse(writer, ok, version));
    on(apis.AddPartitionsToTxn, (writer, version) => {
      const resultsByPartition = [{ partitionIndex: 0, partitionErrorCode: 0 }];
      const resultsByTopicV3AndBelow = [{ name: "t", resultsByPartition }];
      encodeAddPartitionsToTxnResponse(writer, { ...ok, resultsByTopicV3AndBelow }, version);
    });
    on(apis.Produce, (writer, version) => {
      const partitionResponses = [{ index: 0, errorCode: 0, baseOffset: 0 }];
      const responses = [{ name: "t", topicId: TOPIC_ID, partitionResponses }];
      encodeProduceResponse(writer, { responses }, version);
    });
    const producer = new Producer(cluster.client(), { transactionalId: "tx" });
    const transact = () =>
      cluster.run(producer.transaction((tx) => tx.send({ topic: "t", partition: 0, value: "v" })));
    await transact();
    await transact();
    const each = [...(level === 1 ? ["AddPartitionsToTxn"] : []), "Produce", "EndTxn"];
    assert.deepEqual(withId, [...each, ...each]);
  });
}
