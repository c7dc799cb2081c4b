import assert from "node:assert/strict";
import { test } from "node:test";
import { ConfigsImage, configResourceTypes, replayConfig } from "../metadata/configs-image.ts";
import type { ConfigResource } from "../metadata/configs-image.ts";
import { emptyImage } from "../metadata/metadata-image.ts";
import { ClusterConfigs } from "./cluster-configs.ts";

const { BROKER, GROUP } = configResourceTypes;

function set(image: ConfigsImage, of: ConfigResource, name: string, value: string): ConfigsImage {
  const { type: resourceType, name: resourceName } = of;
  return replayConfig(image, { resourceType, resourceName, name, value, unknownTaggedFields: [] });
}

test("a group's config overrides the broker default, and both can change dynamically", () => {
  const configs = new ClusterConfigs({
    staticConfig: new Map(),
    nodeId: 1,
    image: emptyImage,
  });
  const intervals = (): number[] =>
    ["plain", "special"].map((group) => configs.consumerGroup(group).heartbeatIntervalMs);
  assert.deepEqual(intervals(), [5_000, 5_000]);
  assert.equal(configs.consumerGroup("a"), configs.consumerGroup("b"), "the default is cached");

  const special = { type: GROUP, name: "special" };
  let image = set(ConfigsImage.none, special, "consumer.heartbeat.interval.ms", "6000");
  configs.updateImage({ ...emptyImage, configs: image });
  assert.deepEqual(intervals(), [5_000, 6_000]);

  const all = { type: BROKER, name: "" };
  image = set(image, all, "group.consumer.heartbeat.interval.ms", "7000");
  configs.updateImage({ ...emptyImage, configs: image });
  assert.deepEqual(intervals(), [7_000, 6_000]);
});
