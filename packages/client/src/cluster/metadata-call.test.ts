import assert from "node:assert/strict";
import { test } from "node:test";
import { Reader, Writer } from "@naru/protocol";
import { encodeMetadataResponse } from "@naru/protocol/messages/metadata";
import { metadataCall } from "./metadata-call.ts";

function decodedEpoch(version: number): number | undefined {
  const leader = { leaderId: 1, leaderEpoch: 4, replicaNodes: [1], isrNodes: [1] };
  const partitions = [{ errorCode: 0, partitionIndex: 0, ...leader }];
  const topics = [{ errorCode: 0, name: "orders", partitions }];
  const writer = new Writer();
  encodeMetadataResponse(writer, { brokers: [], topics }, version);

  const response = metadataCall.decode(new Reader(Buffer.concat(writer.finish())), version);
  return response.topics[0]?.partitions[0]?.leaderEpoch;
}

test("leader epochs are discarded below Metadata version 9", () => {
  assert.deepEqual([decodedEpoch(8), decodedEpoch(9)], [-1, 4]);
});
