// Tests administrative operations on a complete broker, and their effect after a restart.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { errorByCode } from "@naru/protocol";
import { describeClientQuotasCall } from "@naru/protocol/messages/describe-client-quotas";
import { controllerCalls } from "../src/controller/controller-calls.ts";
import { orders } from "./crash-workload.ts";
import { withSimulatedBroker } from "./world.ts";

describe("administrative operations", () => {
  test("a broker that is unregistered while running registers again at once", async () => {
    await withSimulatedBroker(async ({ broker, client, send, lines }) => {
      await client.createTopic("orders");
      await send(orders, "before");
      const { errorCode } = await client.wire.call(controllerCalls.unregisterBroker, {
        brokerId: broker.nodeId,
      });
      assert.equal(errorByCode(errorCode), "NONE");
      let response = await send(orders, "after");
      // The partition has no leader until the broker is registered.
      while (response.error === "NOT_LEADER_OR_FOLLOWER") response = await send(orders, "after");
      assert.deepEqual(response, { error: "NONE", baseOffset: 1 });
      assert.match(lines.join("\n"), /unregistered while running/);
      await broker.close();
    });
  });

  test("client quotas survive a restart", async () => {
    await withSimulatedBroker(async ({ broker, client, restart }) => {
      const entity = [{ entityType: "user", entityName: "ann" }];
      const ops = [{ key: "producer_byte_rate", value: 1_024, remove: false }];
      const request = { entries: [{ entity, ops }], validateOnly: false };
      const { entries } = await client.wire.call(controllerCalls.alterClientQuotas, request);
      assert.equal(errorByCode(entries[0]!.errorCode), "NONE");
      await broker.close();
      const again = await restart();
      const found = await again.client.wire.call(describeClientQuotasCall, {
        components: [],
        strict: false,
      });
      assert.deepEqual(found.entries, [
        { entity, values: [{ key: "producer_byte_rate", value: 1_024 }] },
      ]);
      await again.broker.close();
    });
  });
});
