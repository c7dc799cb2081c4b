import assert from "node:assert/strict";
import { test } from "node:test";
import { toConfigValues } from "@naru/config";
import * as fc from "fast-check";
import { resolveBrokerConfig } from "./broker-config.ts";
import { brokerConfigs } from "./broker-configs.ts";
import { resolvedText } from "./config-layers.ts";

test("resolving only the keys that are set gives the same result as resolving every key", async () => {
  const keys = Object.keys(brokerConfigs);
  const withSynonyms = keys.filter((key) => /^log\.(dir|roll|retention|flush)/.test(key));
  const key = fc.oneof(fc.constantFrom(...keys, "unknown"), fc.constantFrom(...withSynonyms));
  const layer = fc
    .array(fc.tuple(key, fc.constantFrom("7", "-1", "true", "")))
    .map((entries) => new Map(entries));
  await fc.assert(
    fc.property(
      fc.record({ broker: layer, clusterDefault: layer, staticConfig: layer }),
      (layers) => {
        const everyKey = toConfigValues(brokerConfigs, (each) => resolvedText(layers, each));
        assert.deepEqual(resolveBrokerConfig(layers), everyKey);
      },
    ),
  );
});
