import assert from "node:assert/strict";
import { test } from "node:test";
import { checkClientSettings, checkSettings, type SettingTables } from "./settings.ts";
import { treeOf } from "./tree.ts";

const tables: SettingTables = {
  broker: {
    "max.things": { state: "has-effect" },
    "log.segment.bytes": { state: "has-effect" },
    "num.threads": { state: "does-not-apply" },
  },
  topic: { "segment.bytes": { state: "has-effect", brokerKey: "log.segment.bytes" } },
  group: {},
};

const reading = {
  "packages/broker/src/server/limits.ts": "const limit = config.maxThings;",
  "packages/broker/src/log/roll.ts": "const { segmentBytes, other } = config;",
};

const found = (files: Readonly<Record<string, string>>): string[] =>
  checkSettings(treeOf(files), tables).map(({ message }) => message.split(",")[0]!);

test("accepts a config key that is marked has-effect and is read by the code", () => {
  assert.deepEqual(found(reading), []);
});

test("reports a has-effect key that no code reads, and also the broker key that supplies its default", () => {
  const without = {
    "packages/broker/src/server/limits.ts": reading["packages/broker/src/server/limits.ts"],
  };
  assert.deepEqual(found(without), [
    "log.segment.bytes is said to have effect",
    "segment.bytes is said to have effect",
  ]);
});

test("a definition, a test or a copy to a property of the same name does not count as a read", () => {
  const files = {
    "packages/broker/src/config/broker-configs/network.ts": '"max.things": {}',
    "packages/broker/src/server/limits.test.ts": "config.maxThings",
    "packages/broker/src/server/settings.ts": "  maxThings: config.maxThings,\n",
    "packages/broker/src/log/roll.ts": reading["packages/broker/src/log/roll.ts"],
  };
  assert.deepEqual(found(files), ["max.things is said to have effect"]);
});

test("reports a config key that is marked does-not-apply but is read by the code", () => {
  const files = { ...reading, "packages/broker/src/server/pool.ts": "pool(config.numThreads)" };
  assert.deepEqual(found(files), ["num.threads is said not to apply"]);
});

test("reports a consumer option that only the producer's code reads", () => {
  const tables = {
    client: { "client.id": { state: "has-effect" } },
    producer: { "linger.ms": { state: "has-effect" } },
    consumer: { "check.crcs": { state: "has-effect" } },
  };
  const files = {
    "packages/connection/src/broker-connection.ts": "const { clientId } = options;",
    "packages/client/src/producer/sender.ts": "settings.lingerMs + settings.checkCrcs",
    "packages/client/src/options/client-configs.ts": 'export const all = { "check.crcs": {} };',
  };
  const messages = checkClientSettings(treeOf(files), tables).map(({ message }) => message);
  assert.deepEqual(messages, [
    "check.crcs is said to have effect, and nothing reads it. Read it, or say why it does not apply.",
  ]);
});
