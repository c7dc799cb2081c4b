import assert from "node:assert/strict";
import { test } from "node:test";
import { nearestKey } from "@naru/config";
import { brokerConfigTable } from "./broker-configs.ts";
import { groupConfigs } from "./group-configs.ts";
import { brokerConfigsPage, groupConfigsPage, topicConfigsPage } from "./reference-page.ts";
import { topicConfigs } from "./topic-configs.ts";

function keysOf(page: string): string[] {
  return [...page.matchAll(/^\| `([^`]+)` \|/gm)].map((match) => match[1] ?? "");
}

test("the reference pages have one row for each key", () => {
  assert.deepEqual(keysOf(brokerConfigsPage()).sort(), [...brokerConfigTable.keys()].sort());
  assert.deepEqual(keysOf(topicConfigsPage()).sort(), Object.keys(topicConfigs).sort());
  assert.deepEqual(keysOf(groupConfigsPage()).sort(), Object.keys(groupConfigs).sort());
});

test("a reference row shows the key's type, default, range, state, broker key and description", () => {
  const row = topicConfigsPage()
    .split("\n")
    .find((line) => line.startsWith("| `retention.ms`"));
  assert.equal(
    row,
    "| `retention.ms` | long | `604800000` | at least -1 | medium | has effect | `log.retention.ms` | " +
      "Retention time of a segment, measured from its newest record. Set to -1 for no limit. |",
  );
});

test("nearestKey corrects a misspelt key and returns nothing for an unrelated one", () => {
  const keys = [...brokerConfigTable.keys()];
  assert.equal(nearestKey("num.partition", keys), "num.partitions");
  assert.equal(nearestKey("Log.Retention.Ms", keys), "log.retention.ms");
  assert.equal(nearestKey("foo", keys), undefined);
  assert.equal(nearestKey("confluent.metrics.reporter", keys), undefined);
});
