import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { emptyLayers, type BrokerConfigLayers } from "./config-layers.ts";
import { effectiveTopicConfig, effectiveTopicText, topicKeysOf } from "./topic-config.ts";

const none = new Map<string, string>();

function layers(texts: Partial<Record<keyof BrokerConfigLayers, string>>): BrokerConfigLayers {
  const read = (text = ""): Map<string, string> =>
    new Map(text.split(" ").flatMap((pair) => (pair === "" ? [] : [splitPair(pair)])));
  const { broker, clusterDefault, staticConfig } = texts;
  return {
    broker: read(broker),
    clusterDefault: read(clusterDefault),
    staticConfig: read(staticConfig),
  };
}

function splitPair(pair: string): [string, string] {
  const [key = "", value = ""] = pair.split("=");
  return [key, value];
}

describe("the configuration of a topic", () => {
  test("is Kafka's default when nothing is set", () => {
    const config = effectiveTopicConfig(none, emptyLayers);
    assert.equal(config.retentionMs, 604_800_000);
    assert.equal(config.segmentMs, 604_800_000);
    assert.equal(config.segmentJitterMs, 0);
    assert.equal(config.flushMs, Number.MAX_SAFE_INTEGER);
    assert.deepEqual(config.cleanupPolicy, ["delete"]);
    const type: "CreateTime" | "LogAppendTime" = config.messageTimestampType;
    assert.equal(type, "CreateTime");
  });

  test("prefers the topic override, then the per-broker, cluster-wide and static values", () => {
    const all = layers({
      broker: "log.segment.bytes=2000000",
      clusterDefault: "log.segment.bytes=3000000",
      staticConfig: "log.segment.bytes=4000000",
    });
    const bytes = (overrides: ReadonlyMap<string, string>, from: BrokerConfigLayers): number =>
      effectiveTopicConfig(overrides, from).segmentBytes;
    assert.equal(bytes(new Map([["segment.bytes", "1500000"]]), all), 1_500_000);
    assert.equal(bytes(none, all), 2_000_000);
    assert.equal(bytes(none, { ...all, broker: none }), 3_000_000);
    assert.equal(bytes(none, { ...all, broker: none, clusterDefault: none }), 4_000_000);
  });

  test("converts broker keys that use other units", () => {
    const hours = layers({ staticConfig: "log.retention.hours=1 log.roll.hours=2" });
    const config = effectiveTopicConfig(none, hours);
    assert.equal(config.retentionMs, 3_600_000);
    assert.equal(config.segmentMs, 7_200_000);
    const dynamic = layers({ broker: "log.retention.ms=5", staticConfig: "log.retention.hours=1" });
    assert.equal(effectiveTopicConfig(none, dynamic).retentionMs, 5);
  });

  test("preserves the text of a long beyond the safe integer range", () => {
    const text = effectiveTopicText(none, emptyLayers, "flush.messages");
    assert.equal(text, "9223372036854775807");
  });

  // Apache Kafka may have stored values that Naru rejects. The data directory must still open.
  test("ignores invalid and unknown stored overrides", () => {
    const overrides = new Map([
      ["cleanup.policy", "compact"],
      ["compression.type", "zstd"],
      ["retention.ms", "nonsense"],
      ["unknown.key", "1"],
    ]);
    const config = effectiveTopicConfig(overrides, emptyLayers);
    assert.deepEqual(config.cleanupPolicy, ["compact"]);
    assert.equal(config.compressionType, "zstd");
    assert.equal(config.retentionMs, 604_800_000);
  });

  test("allows segments below the minimum segment.bytes through internal.segment.bytes", () => {
    const small = new Map([["internal.segment.bytes", "100"]]);
    assert.equal(effectiveTopicConfig(small, emptyLayers).segmentBytes, 100);
  });

  test("maps a broker key to the topic keys that default to it", () => {
    assert.deepEqual(topicKeysOf("log.retention.ms"), ["retention.ms"]);
    assert.deepEqual(topicKeysOf("nonsense"), []);
  });
});
