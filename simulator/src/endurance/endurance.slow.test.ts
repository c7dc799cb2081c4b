import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { large } from "@naru/harness/test-size";
import { BrokerConnection } from "@naru/connection";
import { ProtocolError } from "@naru/protocol";
import { plant } from "../plant.fixture.ts";
import { simulateEndurance } from "./endurance-simulation.ts";

// The full 48 hours run in `npm run simulate`, because the test runner's async hooks triple the
// time.
test("a client recovers when the gateway drops its requests", async () => {
  const options = { seed: 1, hours: 1, kinds: ["kafkajs"], hasLongIntervals: true };
  const { findings, droppedCount } = await simulateEndurance(options);

  assert.deepEqual(
    findings.filter((each) => !each.startsWith("memory")),
    [],
  );
  assert.ok(droppedCount > 0);
});

describe("the endurance simulation detects an injected bug", large, () => {
  const findingsOf = async (kind: string): Promise<string> => {
    const options = { seed: 1, hours: 1, kinds: [kind], hasLongIntervals: true };
    return (await simulateEndurance(options)).findings.join("\n");
  };

  test("a connection counts as idle between two requests", async (context) => {
    plant(context, [BrokerConnection.prototype, "idleMs"], (_, idleMs) => idleMs && Infinity);
    assert.match(await findingsOf("share-listener"), /lost the lock/);
  });

  test("a group's heartbeats never arrive", async (context) => {
    plant(
      context,
      [BrokerConnection.prototype, "request"],
      (_, request) =>
        (call, ...rest) =>
          call.api.name === "Heartbeat"
            ? Promise.reject(new ProtocolError("REQUEST_TIMED_OUT"))
            : request(call, ...rest),
    );
    assert.match(await findingsOf("classic"), /rebalance:/);
  });

  test("every request leaks memory", async (context) => {
    const leaked: Uint8Array[] = [];
    plant(context, [BrokerConnection.prototype, "request"], (_, request) => {
      leaked.push(new Uint8Array(50_000));
      return request;
    });
    assert.match(await findingsOf("standalone"), /memory grew/);
  });
});
