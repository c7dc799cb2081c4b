import assert from "node:assert/strict";
import { test } from "node:test";
import { emptyLayers } from "./config-layers.ts";
import { describeTopicConfigs } from "./describe-configs.ts";
import { isListed } from "./listed-configs.ts";

test("a config key added in Kafka 4.4 is listed only if it is set or metadata.version is at least 31", () => {
  const key = "max.decompressed.message.bytes";
  const lists = (metadataVersion: number, overrides = new Map<string, string>()): boolean =>
    describeTopicConfigs(overrides, emptyLayers).some(
      (config) =>
        config.name === key && isListed(config, { metadataVersion, hasDeadLetters: false }),
    );
  assert.deepEqual([lists(30), lists(31), lists(30, new Map([[key, "1"]]))], [false, true, true]);
});
