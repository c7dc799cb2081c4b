import assert from "node:assert/strict";
import { test } from "node:test";
import { nearestKey, referenceTable } from "@naru/config";
import { brokerConfigTable } from "./broker-configs.ts";
import { topicConfigs } from "./topic-configs.ts";

test("a reference row shows the key's type, default, range, state, broker key and description", () => {
  const row = referenceTable(topicConfigs, {
    head: "broker key",
    cell: ({ brokerKey }) => `\`${brokerKey}\``,
  }).find((line) => line.startsWith("| `retention.ms`"));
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
