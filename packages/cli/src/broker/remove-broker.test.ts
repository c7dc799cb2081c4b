import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { CommandRig, ownerOf, type CommandResult } from "../command.fixture.ts";

/** Makes the brokers look unreachable, while their sessions with the controller continue. */
function failLogDirRequests(t: TestContext): void {
  t.mock.method(ownerOf("describeLogDirs"), "describeLogDirs", () =>
    Promise.reject(new Error("Connection refused.")),
  );
}

async function remove(rig: CommandRig): Promise<CommandResult & { durationMs: number }> {
  const startMs = rig.sim.clock.monotonicMs();
  const result = await rig.line("broker remove 2");
  return { ...result, durationMs: rig.sim.clock.monotonicMs() - startMs };
}

test("broker remove waits until the controller has fenced an unreachable broker", async (t) => {
  const rig = await CommandRig.startCluster("ab");
  failLogDirRequests(t);
  rig.sim.clock.schedule(9_000, () => void rig.brokers.get(2)!.close());

  const { code, out, err, durationMs } = await remove(rig);

  assert.deepEqual([code, out], [0, "Removed broker 2.\n"]);
  assert.match(err, /^Broker 2 could not be queried\. Waiting up to 20 seconds[^\n]*$/);
  assert.ok(durationMs < 11_000);
});

test("broker remove stops waiting for an unreachable broker that keeps its session", async (t) => {
  const rig = await CommandRig.startCluster("ab");
  failLogDirRequests(t);

  const { code, err, durationMs } = await remove(rig);

  assert.equal(code, 1);
  assert.match(err, /still lists it as running.*broker\.session\.timeout\.ms/);
  assert.ok(durationMs < 21_000);
});

test("broker remove rejects a broker that responds without waiting", async () => {
  const { code, err, durationMs } = await remove(await CommandRig.startCluster("ab"));

  assert.deepEqual([code, err], [1, "Broker 2 is running. Stop it first."]);
  assert.ok(durationMs < 1_000);
});
