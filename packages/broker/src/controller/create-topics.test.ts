import assert from "node:assert/strict";
import { test } from "node:test";
import { ControllerRig } from "./controller.fixture.ts";
import { createTopics } from "./create-topics.ts";

test("the response returns each config value as the client sent it, including undocumented keys", () => {
  const rig = new ControllerRig();
  rig.register(1);
  rig.beat(1);
  const configs = [
    { name: "preallocate", value: "TRUE" },
    { name: "retention.ms", value: " 5000 " },
    { name: "internal.segment.bytes", value: "3000" },
  ];
  const topic = {
    name: "orders",
    numPartitions: 1,
    replicationFactor: 1,
    assignments: [],
    configs,
  };
  const request = { topics: [topic], validateOnly: false };
  const response = rig.run((view) => createTopics(view, request)).topics[0]!;
  const valueOf = (name: string): string | null | undefined =>
    response.configs?.find((config) => config.name === name)?.value;
  for (const { name, value } of configs) assert.equal(valueOf(name), value);
  assert.equal(valueOf("segment.ms"), "604800000");
});
