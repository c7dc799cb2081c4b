import assert from "node:assert/strict";
import { test } from "node:test";
import { brokerHeartbeat } from "./broker-heartbeat.ts";
import { ControllerRig } from "./controller.fixture.ts";

test("a broker that registers is fenced until a heartbeat shows that it has caught up", () => {
  const rig = new ControllerRig();
  const epoch = rig.register(1);
  assert.equal(epoch, 1, "the epoch is the offset of the registration");
  assert.equal(rig.image.brokers.get(1)?.fenced, true);
  const late = { brokerId: 1, brokerEpoch: epoch, wantFence: false, wantShutDown: false };
  const response = rig.run((view) => brokerHeartbeat(view, { ...late, currentMetadataOffset: 0 }));
  assert.equal(response.isCaughtUp, false);
  assert.equal(response.isFenced, true);
  assert.deepEqual(rig.beat(1), { fenced: false, mayStop: false });
});
