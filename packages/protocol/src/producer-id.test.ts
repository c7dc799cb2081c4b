import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import {
  decodeInitProducerIdResponse,
  encodeInitProducerIdResponse,
} from "./generated/init-producer-id.ts";
import { producerIdOf } from "./producer-id.ts";
import { Reader } from "./reader.ts";
import { RecordBatchBuilder } from "./records/record-batch-builder.ts";
import { RecordBatch } from "./records/record-batch.ts";
import { Writer } from "./writer.ts";

test("any int64 producer id round-trips through a response and a record batch", async () => {
  const edges = [2n ** 53n - 1n, 2n ** 53n, -(2n ** 53n), 2n ** 63n - 1n, -1n, 0n];
  const ids = fc.oneof(fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n), fc.constantFrom(...edges));
  const property = fc.property(ids, (producerId) => {
    const expected = Number.isSafeInteger(Number(producerId)) ? Number(producerId) : producerId;
    const writer = new Writer();
    const draft = { throttleTimeMs: 0, errorCode: 0, producerId, producerEpoch: 0 };
    encodeInitProducerIdResponse(writer, draft, 5);
    const response = decodeInitProducerIdResponse(new Reader(writer.toBytes()), 5);
    assert.equal(producerIdOf(response), expected);
    assert.equal(response.producerId, Number(producerId));

    const builder = new RecordBatchBuilder().begin({ producerId });
    builder.append({ key: null, value: null, timestamp: 0 });
    const batch = RecordBatch.at(builder.build());
    assert.equal(producerIdOf(batch), expected);
    batch.setProducer({ producerId: ~producerId, producerEpoch: 0, baseSequence: 0 });
    assert.equal(BigInt(producerIdOf(batch)), ~producerId);
  });
  await fc.assert(property);
});
