import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { KafkaListeners, type ListenerOptions } from "@naru/listener";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { utilizationOf } from "../loads/utilization.ts";
import { drawLoad } from "./draw-load.ts";

const loads = Array.from({ length: 300 }, (_, index) => drawLoad(index + 1));

test("a number determines its load, which survives JSON", () => {
  assert.deepEqual(JSON.parse(JSON.stringify(drawLoad(7))), loads[6]);
  assert.equal(new Set(loads.map((load) => JSON.stringify(load))).size, loads.length);
});

test("a listener accepts the options of every load", () => {
  const kafka = new Kafka({ bootstrapServers: "broker:1", runtime: simulatedRuntime({ seed: 1 }) });

  for (const { options } of loads) {
    const all = { ...options, groupId: "workers" } as ListenerOptions;
    assert.doesNotThrow(() => new KafkaListeners(kafka).listen("topic", all, () => {}));
  }
});

test("some loads are near the listener's capacity, and none is above it", () => {
  const utilizations = loads.map(utilizationOf);

  assert.ok(utilizations.filter((each) => each > 0.7).length >= 10);
  assert.ok(Math.max(...utilizations) <= 1);
});
