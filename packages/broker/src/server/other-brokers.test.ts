import assert from "node:assert/strict";
import { test } from "node:test";
import { writeTxnMarkersCall } from "@naru/protocol/messages/write-txn-markers";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { OtherBrokers } from "./other-brokers.ts";

test("a request to a fenced broker fails at once, so that it can be rerouted", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  sim.links.unplug("frozen");
  const otherBrokers = new OtherBrokers({
    runtime: sim,
    nodeId: 1,
    addressOf: () => ({ host: "frozen", port: 9092 }),
    isFenced: (nodeId) => nodeId === 2,
    timeoutMs: () => 30_000,
  });

  const request = otherBrokers.request(2, writeTxnMarkersCall, { markers: [] });

  await assert.rejects(sim.run(request), /Broker 2 is fenced/);
  assert.equal(sim.clock.monotonicMs(), 0);
});
