import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import { KeySet } from "./key-set.ts";

const HOUR_MS = 3_600_000;

/** Creates a key set whose "keys" are the sequence number of the request that fetched them. */
function issuerIn({ clock }: SimulatedRuntime): { isAway: boolean; keySet: KeySet<number> } {
  let requestCount = 0;
  const load = async (): Promise<number> => {
    if (issuer.isAway) throw new Error("away");
    return (requestCount += 1);
  };
  const keySet = new KeySet({
    clock,
    logger: silentLogger,
    load,
    refreshMs: HOUR_MS,
    backoffMs: 100,
    backoffMaxMs: 10_000,
  });
  const issuer = { isAway: false, keySet };
  return issuer;
}

test("unknown key ids trigger at most one refresh every 30 s", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const { keySet } = issuerIn(sim);
  assert.deepEqual(await Promise.all([keySet.current(), keySet.current()]), [1, 1]);
  assert.equal(await keySet.refreshForUnknownKey(), 2);
  await sim.clock.advance(29_000);
  assert.equal(await keySet.refreshForUnknownKey(), 2);
  await sim.clock.advance(1_000);
  assert.equal(await keySet.refreshForUnknownKey(), 3);
});

test("cached keys stay valid for a day while the issuer is unreachable", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const issuer = issuerIn(sim);
  await issuer.keySet.current();
  issuer.isAway = true;
  await sim.clock.advance(23 * HOUR_MS);
  assert.equal(await issuer.keySet.current(), 1);
  await sim.clock.advance(2 * HOUR_MS);
  assert.equal(await issuer.keySet.current(), undefined);
  issuer.isAway = false;
  await sim.clock.advance(10_000);
  assert.equal(await issuer.keySet.current(), 2);
});
