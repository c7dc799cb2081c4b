import assert from "node:assert/strict";
import * as fs from "node:fs";
import { test } from "node:test";
import { brokerConfigs } from "../packages/broker/src/config/broker-configs.ts";
import { consumerConfigs } from "../packages/client/src/options/consumer-configs.ts";
import { shareConsumerConfigs } from "../packages/client/src/options/share-consumer-configs.ts";
import { streamsConfigs } from "../packages/streams/src/options/streams-configs.ts";

const page = fs.readFileSync(new URL("../docs/concepts/defaults.md", import.meta.url), "utf8");
const configs = {
  ...brokerConfigs,
  ...streamsConfigs,
  ...consumerConfigs,
  ...shareConsumerConfigs,
};

test("the page of differing defaults states the value of each key that it lists", () => {
  const rows = Array.from(page.matchAll(/^\| `([\w.]+)` \| `.+?` \| `(.+?)` \|/gm));

  assert.equal(rows.length, 6);
  for (const [, key, value] of rows)
    assert.equal(configs[key as keyof typeof configs].default, value, key);
});
