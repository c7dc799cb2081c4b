import assert from "node:assert/strict";
import { test } from "node:test";
import type { SubscribedTopic } from "../topics-view.ts";
import { metadataHash } from "./metadata-hash.ts";

function topic(fields: Partial<SubscribedTopic> = {}): SubscribedTopic {
  return {
    id: "wdRWSCs6T5iky3B5_BKT_w",
    name: "orders",
    partitionCount: 3,
    racksOf: () => [],
    ...fields,
  };
}

// The first value comes from a record written by Apache Kafka 4.3.1. The group-rules conformance
// suite compares hundreds more against Kafka's implementation.
test("the metadata hash of a group is the same as Kafka's", () => {
  assert.equal(metadataHash([topic()]), 8150317786384788323n);
  assert.equal(metadataHash([]), 0n);
});

test("the hash does not depend on the order of topics and racks", () => {
  const payments = topic({ id: "AAAAAAAAAAAAAAAAAAAAAg", name: "payments" });
  assert.equal(metadataHash([topic(), payments]), metadataHash([payments, topic()]));
  assert.equal(
    metadataHash([topic({ racksOf: () => ["b", "a"] })]),
    metadataHash([topic({ racksOf: () => ["a", "b"] })]),
  );
});

test("the hash changes with the partitions, the id and the racks of a topic", () => {
  const changed = [
    topic({ partitionCount: 4 }),
    topic({ id: "AAAAAAAAAAAAAAAAAAAAAg" }),
    topic({ racksOf: () => ["a"] }),
    topic({ name: "Orders" }),
  ];
  const hashes = new Set([topic(), ...changed].map((each) => metadataHash([each])));
  assert.equal(hashes.size, changed.length + 1);
});
