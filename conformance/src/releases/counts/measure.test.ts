import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { root } from "../../../../tools/releases/checkout.ts";
import type { Measurement } from "./compare.ts";
import { measure } from "./measure.ts";
import { loadPackages } from "./packages.ts";
import type { Program } from "./program.ts";
import { INPUT, OUTPUT } from "./records.ts";
import type { Testbed } from "./testbed.ts";

async function measured(run: Program["run"], rest: Partial<Program> = {}): Promise<Measurement> {
  const program = { name: "test", partitionCount: 1, recordCount: 3, run, ...rest };
  return measure(program, await loadPackages(root));
}

const incorrectDeliveries = {
  "1 of 3 records are missing": [0, 1],
  "record 1 is duplicated": [0, 1, 1, 2],
  "record 2 is out of order": [0, 2, 1],
  "record 3 is unexpected": [0, 1, 2, 3],
};

for (const [expected, ids] of Object.entries(incorrectDeliveries)) {
  test(`a run is incorrect if ${expected}`, async () => {
    const { failure } = await measured((testbed) => testbed.handle(ids));
    assert.equal(failure, expected);
  });
}

test("a run that handles its records but writes no output is incorrect", async () => {
  const { failure } = await measured((testbed) => testbed.handle([0, 1, 2]), { hasOutput: true });
  assert.equal(failure, "3 of 3 records are missing");
});

test("a run that never ends is incorrect", async () => {
  const { failure } = await measured((testbed) => testbed.untilHandled());
  assert.equal(failure, "unfinished after 900 s");
});

test("fetched bytes are counted, and take the time that the bandwidth requires", slow, async () => {
  const workload = { recordCount: 200, backlog: {}, link: { bytesPerSecond: 50_000 } };
  const { handlerCalls, fetchedPerByte, elapsedMs } = await measured(async (testbed) => {
    const options = { groupId: "g", topics: [INPUT], enableAutoCommit: true } as const;
    for await (const { value, offset } of testbed.kafka().consumer(options)) {
      await testbed.handle([value]);
      if (offset === 199) break;
    }
  }, workload);

  assert.equal(handlerCalls, 200);
  assert.ok(fetchedPerByte > 1 && fetchedPerByte < 1.1, `${fetchedPerByte}`);
  assert.ok(elapsedMs > 4_000 && elapsedMs < 4_500, `${elapsedMs}`);
});

test("requests and reconnects are counted, identically in each measurement", slow, async () => {
  const first = await measured(sendBetweenRestarts, { hasOutput: true });

  assert.equal(first.failure, undefined);
  assert.match(first.requestsByApi!, /Produce 3\b/);
  assert.ok(first.reconnects >= 2, `${first.reconnects}`);
  assert.deepEqual(await measured(sendBetweenRestarts, { hasOutput: true }), first);
});

async function sendBetweenRestarts(testbed: Testbed): Promise<void> {
  const producer = testbed.kafka().producer();
  for (const record of testbed.records(OUTPUT)) {
    await testbed.restartBroker();
    await producer.send(record);
  }
}
