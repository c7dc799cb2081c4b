// Tests feature levels in a complete broker: UpdateFeatures changes them, ApiVersions reports them,
// and the data directory persists them.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { errorByCode } from "@naru/protocol";
import { apiVersionsCall } from "@naru/protocol/messages/api-versions";
import { updateFeaturesCall } from "@naru/protocol/messages/update-features";
import type { TestClient } from "./test-client.ts";
import { withSimulatedBroker } from "./world.ts";

async function raise(client: TestClient, feature: string, level: number): Promise<string> {
  const featureUpdates = [{ feature, maxVersionLevel: level }];
  const { errorCode } = await client.wire.call(updateFeaturesCall, { featureUpdates });
  return errorByCode(errorCode);
}

async function finalized(
  client: TestClient,
): Promise<{ levels: Record<string, number>; epoch: number }> {
  const software = { clientSoftwareName: "naru-test", clientSoftwareVersion: "1.0.0" };
  const response = await client.wire.call(apiVersionsCall, software);
  const levels = response.finalizedFeatures.map(({ name, maxVersionLevel }) => [
    name,
    maxVersionLevel,
  ]);
  return {
    levels: Object.fromEntries(levels) as Record<string, number>,
    epoch: response.finalizedFeaturesEpoch,
  };
}

describe("feature levels", () => {
  test("are reported by ApiVersions immediately after an update, and survive a restart", () =>
    withSimulatedBroker(async ({ client, broker, restart }) => {
      const before = await finalized(client);
      assert.deepEqual(before.levels["metadata.version"], 25);
      assert.equal(await raise(client, "metadata.version", 30), "NONE");
      assert.equal(await raise(client, "eligible.leader.replicas.version", 1), "NONE");
      const after = await finalized(client);
      const raised = { "eligible.leader.replicas.version": 1, "metadata.version": 30 };
      assert.deepEqual(after.levels, { ...before.levels, ...raised });
      assert.ok(after.epoch > before.epoch, "the epoch is the offset of the metadata log");
      await broker.close();

      const later = await restart();
      assert.deepEqual((await finalized(later.client)).levels, after.levels);
      await later.broker.close();
    }));

  test("allow a metadata.version downgrade only if no record type is lost", () =>
    withSimulatedBroker(async ({ client }) => {
      const lower = async (maxVersionLevel: number) => {
        const featureUpdates = [{ feature: "metadata.version", maxVersionLevel, upgradeType: 2 }];
        return errorByCode(
          (await client.wire.call(updateFeaturesCall, { featureUpdates })).errorCode,
        );
      };
      assert.equal(await raise(client, "metadata.version", 31), "NONE");
      assert.equal(await lower(30), "NONE");
      for (const level of [32, 33]) {
        assert.equal(await raise(client, "metadata.version", level), "NONE");
        assert.equal(await lower(level - 1), "INVALID_UPDATE_VERSION");
      }
      assert.equal(await raise(client, "metadata.version", 34), "INVALID_UPDATE_VERSION");
    }));

  test("survive a crash once the update is acknowledged", () =>
    withSimulatedBroker(async ({ client, machine, restart }) => {
      assert.equal(await raise(client, "metadata.version", 30), "NONE");
      const later = await restart(machine.disk.crash());
      assert.equal((await finalized(later.client)).levels["metadata.version"], 30);
      await later.broker.close();
    }));
});
