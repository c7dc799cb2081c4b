import assert from "node:assert/strict";
import { test } from "node:test";
import { suggestKey } from "./nearest-key.ts";

test("suggests a key for a typo, a singular, swapped words and a missing last word", () => {
  const known = [
    "acks",
    "enable.auto.commit",
    "compression.gzip.level",
    "compression.type",
    "partitionerClass",
    "lingerMs",
  ];
  const unknown = ["ack", "auto.commit.enable", "compression", "partitioner", "linger.ms", "url"];
  assert.deepEqual(
    unknown.map((key) => suggestKey(key, known)),
    ["acks", "enable.auto.commit", "compression.type", "partitionerClass", "lingerMs", undefined],
  );
});
