import assert from "node:assert/strict";
import { test } from "node:test";
import { atLeastOnce, countTopology, StreamsFixture } from "./test-cluster.ts";

/** Returns the output during and after a short outage of offset commits. */
async function outputsWith(options: { commitIntervalMs?: number }): Promise<string[][]> {
  const outputs: string[][] = [];
  let isDown = false;

  const program = async (fixture: StreamsFixture) => {
    await using _ = await fixture.start(countTopology().builder, { ...atLeastOnce, ...options });
    await fixture.send([["k", "a"]]);

    isDown = true;
    for (const value of ["b", "c"]) await fixture.send([["k", value]]);
    outputs.push(await fixture.results());

    isDown = false;
    await fixture.sim.clock.after(5_000);
    outputs.push(await fixture.results());
  };

  await StreamsFixture.run(1, program, {}, (request) =>
    isDown && request.api === "OffsetCommit"
      ? request.fail("COORDINATOR_NOT_AVAILABLE")
      : request.handle(),
  );
  return outputs;
}

test("with at-least-once, processing waits for the coordinator at the next commit, and then continues", async () => {
  const all = ["a=1", "b=1", "c=1"];
  assert.deepEqual(await outputsWith({}), [["a=1", "b=1"], all]);
  assert.deepEqual(await outputsWith({ commitIntervalMs: 30_000 }), [all, all]);
});
