import assert from "node:assert/strict";
import { test } from "node:test";
import { TimeoutError } from "@naru/protocol";
import { ListenerScene } from "../listener-scene.fixture.ts";
import { GroupLimits } from "./group-limits.ts";

test("an outage keeps the delivery limit that was read, and logs no advice", () =>
  ListenerScene.run(async (scene) => {
    const entries = new Map([["share.delivery.count.limit", { value: "3" }]]);
    const admin = { describeConfigs: async () => [{ entries }] };
    const kafka = scene.kafka({ admin: () => admin });
    const limits = new GroupLimits(kafka, "g", { hasDeadLetters: true });
    await limits.refresh();

    admin.describeConfigs = () => Promise.reject(new TimeoutError("no broker responded."));
    await scene.clock.after(60_000);
    await limits.refresh();

    assert.deepEqual([limits.deliveryCountLimit, scene.logs()], [3, []]);
  }));
