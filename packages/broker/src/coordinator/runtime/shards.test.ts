import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { RecordBatchBuilder } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import { SimulatedClock } from "@naru/runtime/simulated";
import { ManualLog, CountMachine, type Record, type Seen } from "./count.fixture.ts";
import { Shards } from "./shards.ts";

/** Creates a coordinator with two partitions. The keys "a" and "b" map to different ones. */
function rig() {
  const clock = new SimulatedClock();
  const shards = new Shards<Seen, Record, string, string>({
    topic: "__counts",
    clock,
    logger: silentLogger,
    partitionCount: () => 2,
    newMachine: () => new CountMachine(),
  });
  const responses: string[] = [];
  const send = (key: string): void =>
    shards.run<string>(key, {
      run: ({ state, step }, to) => step.reply(to, `${key}: ${state.seen.join()}`),
      errorResponse: (error) => `${key}: ${error}`,
      done: (response) => responses.push(response),
    });
  return { clock, shards, responses, submit: send, partition: shards.partitionFor("a")! };
}

function batchWith(record: Record): Uint8Array {
  const builder = new RecordBatchBuilder(1_024).begin();
  builder.append({ timestamp: 0, ...new CountMachine().encode(record) });
  return builder.build();
}

describe("the shards of a coordinator", () => {
  test("handle only keys whose partition this broker leads", () => {
    const { shards, responses, submit, partition } = rig();
    const log = new ManualLog();
    shards.onElection({ partition, leaderEpoch: 1 }, log);
    log.finishLoad();
    submit("a");
    submit("b");
    shards.onResignation(partition);
    submit("a");
    assert.deepEqual(responses, ["a: ", "b: NOT_COORDINATOR", "a: NOT_COORDINATOR"]);
  });

  for (const trigger of ["timer", "request"]) {
    test(`apply a large change to one shard, and defer the others until the next ${trigger}`, async () => {
      const { clock, shards, submit, partition } = rig();
      for (const each of [1 - partition, partition]) {
        const log = new ManualLog();
        shards.onElection({ partition: each, leaderEpoch: 1 }, log);
        log.finishLoad();
      }
      const counts = (): number[] => Array.from(shards.states(), ({ seen }) => seen.length);
      shards.changeAll(({ step }) => {
        step.canSplitBatch = true;
        for (let count = 0; count < 1_000; count += 1) step.write("x");
      });
      assert.deepEqual(counts(), [1_000, 0]);
      if (trigger === "timer") await clock.advance(1);
      else submit("a");
      assert.deepEqual(counts(), [1_000, 1_000]);
    });
  }

  test("reload their state only when the leader epoch changes", () => {
    const { shards, responses, submit, partition } = rig();
    const log = new ManualLog();
    shards.onElection({ partition, leaderEpoch: 1 }, log);
    log.finishLoad();
    shards.onElection({ partition, leaderEpoch: 1 }, log);
    submit("a");
    // Another leader has written to the partition in the meantime.
    log.batches.push(batchWith("written elsewhere"));
    shards.onElection({ partition, leaderEpoch: 3 }, log);
    submit("a");
    log.finishLoad();
    submit("a");
    assert.deepEqual(responses, ["a: ", "a: COORDINATOR_LOAD_IN_PROGRESS", "a: written elsewhere"]);
  });
});
