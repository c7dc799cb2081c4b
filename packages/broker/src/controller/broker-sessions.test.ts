import assert from "node:assert/strict";
import { test } from "node:test";
import { codeOf } from "@naru/protocol";
import { rigWith } from "./placement.fixture.ts";

test("after a controller restart, a broker can register again once its old connection is known to be lost", () => {
  const rig = rigWith([1, 2]);
  assert.equal(
    rig.register(2),
    -codeOf("DUPLICATE_BROKER_REGISTRATION"),
    "the old session is alive",
  );
  // The controller has also restarted, and no broker is connected to it.
  rig.sessions.begin(rig.image, rig.nowMs, rig.config.nodeId);
  assert.equal(rig.register(2), -codeOf("DUPLICATE_BROKER_REGISTRATION"), "it may be alive");
  rig.sessions.markDisconnected(2);
  assert.ok(rig.register(2) > 0);
});
