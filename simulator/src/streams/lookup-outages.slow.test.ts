import assert from "node:assert/strict";
import { test } from "node:test";
import { Pipeline } from "../../../packages/streams/src/task/pipeline.ts";
import { lookupOutages } from "./lookup-outages.ts";
import { simulateStreams } from "./streams-simulation.ts";

async function findingsOf(seed: number): Promise<string[]> {
  return (await simulateStreams({ seed, application: lookupOutages(seed) })).findings;
}

test("lookups match their ledger through database outages, kills and rebalances", async () => {
  for (let seed = 2; seed <= 3; seed += 1)
    assert.deepEqual(await findingsOf(seed), [], `seed ${seed}`);
});

test("an injected bug is detected: state is committed ahead of a failing call", async (context) => {
  const flush = Reflect.get(Pipeline.prototype, "flush");
  context.mock.method(Pipeline.prototype, "flush", function (this: Pipeline) {
    return flush.call(this, { awaitsCalls: false });
  });
  // Such a commit frees no read-ahead, and would be due again without advancing virtual time.
  context.mock.getter(Pipeline.prototype, "isReadAheadFull", () => false);

  let isDetected = false;
  for (let seed = 1; seed <= 20 && !isDetected; seed += 1) {
    context.diagnostic(`seed ${seed}`);
    isDetected = (await findingsOf(seed)).some((finding) => finding.startsWith("result "));
  }
  assert.ok(isDetected);
});
