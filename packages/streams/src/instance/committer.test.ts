import assert from "node:assert/strict";
import { test } from "node:test";
import type { OffsetToCommit } from "@naru/client";
import type { StreamsBuilder, StreamsOptions } from "../index.ts";
import { Committer } from "./committer.ts";
import { CHECKPOINT_INTERVAL_MS, PENDING_BYTES_MAX } from "./instance-parts.ts";
import type { LocalTasks } from "./local-tasks.ts";
import type { RecordCollector } from "./record-collector.ts";
import { a, b, ScriptedTasks } from "./scripted-tasks.fixture.ts";

/** The size of a row whose key has one character, without its value. */
const ROW_BYTES = 65;
const NO_CACHE = { statestoreCacheMaxBytes: 0 };
const REGULAR = { isClosing: false };
const LAST = { isClosing: true };

/** Two tasks with one store each. The task of the store "y" reads a repartition topic. */
function define(builder: StreamsBuilder): void {
  builder.table(a, { store: "x" });
  builder.stream(b).repartition({ name: "r" }).toTable({ store: "y" });
}
const repartition = "app-r-repartition";

function run(
  options: Partial<StreamsOptions>,
  program: (committer: Committer, script: ScriptedTasks) => Promise<void>,
  { commitMs = 0, topology = define } = {},
): Promise<void> {
  const settings = {
    processingGuarantee: "at_least_once",
    commitIntervalMs: 500,
    ...options,
  } as const;
  return ScriptedTasks.run({ define: topology, options: settings }, async (script) => {
    const collector = {
      outboxBytes: 1,
      drain: async () => void script.events.push("drain"),
      async commit(offsets: readonly OffsetToCommit[]) {
        script.events.push(`commit ${offsets.map((it) => `${it.topic}@${it.offset}`).join(" ")}`);
        if (commitMs > 0) await script.clock.after(commitMs);
      },
    };
    for (const task of script.tasks) task.markCommitted(task.offsets());
    const local = { running: script.tasks } as unknown as LocalTasks;
    await program(
      new Committer(script.parts, local, collector as unknown as RecordCollector),
      script,
    );
  });
}

function checkpointCount(script: ScriptedTasks): number {
  return script.takeEvents().filter((event) => event.startsWith("checkpoint")).length;
}

test("a commit flushes the caches, then commits the changed tasks, then writes checkpoints", () =>
  run({}, async (committer, script) => {
    await script.process("a", ["1", "2", "1"]);
    await script.process(repartition, ["3"]);
    await committer.commit(LAST);
    assert.deepEqual(script.takeEvents(), [
      "send app-x-changelog 2",
      "send app-x-changelog 1",
      "send app-y-changelog 3",
      `commit a@13 ${repartition}@11`,
      "checkpoint x at app-x-changelog@0",
      "checkpoint y at app-y-changelog@0",
    ]);
    await committer.commit(LAST);
    assert.deepEqual([script.takeEvents(), script.parts.host.metrics["commit-total"]], [[], 1]);
  }));

test("a commit is due commitIntervalMs after the last one, or at once on request", () =>
  run({}, async (committer, script) => {
    const dueInMs = (): number => committer.dueInMs(script.tasks);
    assert.equal(dueInMs(), Infinity);
    await script.clock.after(200);
    await script.process("b", ["1"]);
    assert.equal(dueInMs(), 300);
    await committer.commit(REGULAR);
    assert.equal(dueInMs(), Infinity);
    await script.process("b", ["2"]);
    assert.equal(dueInMs(), 500);
    committer.expireInterval();
    assert.ok(dueInMs() <= 0);
    await committer.commit(REGULAR);
    script.tasks[0]!.task.requestCommit();
    assert.equal(dueInMs(), 0);
  }));

test("committed rows are checkpointed once per interval, even without further input", () =>
  run({}, async (committer, script) => {
    for (const key of ["1", "2"]) {
      await script.process("a", [key]);
      await script.clock.after(CHECKPOINT_INTERVAL_MS - 1);
      await committer.commit(REGULAR);
      assert.deepEqual([checkpointCount(script), committer.dueInMs(script.tasks)], [0, 1]);
      await script.clock.after(1);
      await committer.commit(REGULAR);
      assert.deepEqual([checkpointCount(script), committer.dueInMs(script.tasks)], [1, Infinity]);
    }
  }));

const keysUpTo = (length: number): string[] => Array.from({ length }, (_, index) => `${index}`);

test("each row of a checkpoint delays the next one by 10 ms, up to 30 s, unless it is in memory", async () => {
  const cases = [
    [{}, 500, 5_000],
    [{}, 4_000, 30_000],
    [{ defaultDslStore: "in_memory" }, 4_000, CHECKPOINT_INTERVAL_MS],
  ] as const;

  for (const [options, rowCount, expectedMs] of cases) {
    await run(options, async (committer, script) => {
      await script.process("a", keysUpTo(rowCount));
      await committer.commit(LAST);
      await script.process("a", ["1"]);
      await committer.commit(REGULAR);
      assert.equal(committer.dueInMs(script.tasks), expectedMs);
    });
  }
});

test("checkpoints are at most 30 s apart, whether commits are rare or frequent", async () => {
  for (const [commitGapMs, expectedMs] of [
    [20_000, 20_000],
    [1_000, 29_000],
  ] as const) {
    await run({ commitIntervalMs: 20_000 }, async (committer, script) => {
      await script.process("a", keysUpTo(4_000));
      await script.clock.after(commitGapMs);
      await committer.commit(LAST);
      const startMs = script.clock.monotonicMs();

      for (script.takeEvents(); checkpointCount(script) === 0;) {
        await script.process("a", ["1"]);
        await script.clock.after(commitGapMs);
        await committer.commit(REGULAR);
      }
      assert.equal(script.clock.monotonicMs() - startMs, expectedMs);
    });
  }
});

test("scans that skip many pending deletes end the delay of a checkpoint", () =>
  run({}, async (committer, script) => {
    await script.process("a", keysUpTo(4_000));
    await committer.commit(LAST);
    const { logged } = script.tasks[0]!.task.stores[0]!;
    for (const key of keysUpTo(100)) logged.write({ key, value: null, timestamp: 0 });

    await script.process(repartition, keysUpTo(50));
    await committer.commit(REGULAR);

    // The pending rows of the other store count too, so the seventh scan exceeds 4 × 150 skips.
    const dueTimes = Array.from({ length: 7 }, () => {
      assert.equal([...logged.range({ from: "" })].length, 3_900);
      return committer.dueInMs(script.tasks);
    });
    assert.deepEqual(dueTimes, [...Array<number>(6).fill(30_000), CHECKPOINT_INTERVAL_MS]);
  }));

test("a store without a changelog is written at each commit, even if checkpoints are delayed", () => {
  const topology = (builder: StreamsBuilder): void => {
    builder.table(a, { store: "x" });
    builder.table(b, { store: { name: "unlogged", logging: false } });
  };
  const program: Parameters<typeof run>[1] = async (committer, script) => {
    for (const commit of [LAST, REGULAR]) {
      script.takeEvents();
      for (const name of ["a", "b"]) await script.process(name, keysUpTo(4_000));
      await script.clock.after(CHECKPOINT_INTERVAL_MS);
      await committer.commit(commit);
    }

    const checkpoints = script.takeEvents().filter((event) => event.startsWith("checkpoint"));
    assert.deepEqual(checkpoints, ["checkpoint unlogged at @0"]);
  };
  return run({}, program, { topology });
});

test("after a slow checkpoint, the next one is delayed by ten times its duration", () =>
  run({}, async (committer, script) => {
    script.checkpointMs = 700;
    for (const commit of [LAST, REGULAR]) {
      await script.process("a", ["1"]);
      await committer.commit(commit);
    }
    assert.equal(committer.dueInMs(script.tasks), 7_000);
  }));

test("a commit and a checkpoint are forced when all stores' pending rows exceed PENDING_BYTES_MAX", () =>
  run(NO_CACHE, async (committer, script) => {
    const half = "v".repeat(PENDING_BYTES_MAX / 2 - ROW_BYTES);
    await script.process("a", ["1"], half);
    for (const [value, expected] of [
      [half, [500, 0]],
      [`${half}v`, [0, 2]],
    ] as const) {
      await script.process(repartition, ["1"], value);
      const dueInMs = committer.dueInMs(script.tasks);
      await committer.commit(REGULAR);
      assert.deepEqual([dueInMs, checkpointCount(script)], expected);
    }
  }));

test("a cache is flushed when its own task has no backlog", () =>
  run({}, async (committer, script) => {
    script.consumer.lags.set("b", 1);
    for (const [lag, expected] of [
      [1, []],
      [0, ["send app-x-changelog 1"]],
      [0, ["send app-x-changelog 1"]],
    ] as const) {
      script.consumer.lags.set("a", lag);
      await script.process("a", ["1"]);
      await committer.maintainCaches(script.tasks);
      assert.deepEqual(script.takeEvents(), expected);
    }
  }));

test("a cache downstream of a repartition is flushed once a second while the upstream task is busy", () =>
  run({}, async (committer, script) => {
    await committer.commit(REGULAR);
    for (const [afterMs, upstreamLag, isFlushed] of [
      [0, 1, true],
      [999, 1, false],
      [1, 1, true],
      [1, 1, false],
      [1, 0, true],
    ] as const) {
      await script.clock.after(afterMs);
      script.consumer.lags.set("b", upstreamLag);
      await script.process(repartition, ["1"]);
      await committer.maintainCaches(script.tasks);
      assert.deepEqual(script.takeEvents(), isFlushed ? ["send app-y-changelog 1"] : []);
    }
  }));

test("a task commits at most a second after an idle flush, unless commitIntervalMs is set", async () => {
  await run({ commitIntervalMs: undefined }, async (committer, script) => {
    for (const expectedMs of [0, 1_000]) {
      await script.process("a", ["1"]);
      assert.ok(committer.dueInMs(script.tasks) > 20_000);
      await committer.maintainCaches(script.tasks);
      assert.equal(Math.max(0, committer.dueInMs(script.tasks)), expectedMs);
      await committer.commitDue(script.tasks);
      assert.match(script.takeEvents().join(), /^send app-x-changelog 1,commit a@1\d$/);
    }
  });

  await run({ commitIntervalMs: 30_000 }, async (committer, script) => {
    await script.process("a", ["1"]);
    await committer.maintainCaches(script.tasks);
    assert.equal(committer.dueInMs(script.tasks), 30_000);
  });
});

test("early commits keep the cache and the interval of a backlog, and take 1 % of its time", () =>
  run(
    { commitIntervalMs: undefined },
    async (committer, script) => {
      script.consumer.lags.set(repartition, 1);
      await script.process(repartition, ["1"]);
      const flushIdleTask = async (): Promise<void> => {
        await script.process("a", ["1"]);
        await committer.maintainCaches(script.tasks);
      };

      await flushIdleTask();
      await committer.commitDue(script.tasks);
      assert.deepEqual(script.takeEvents(), ["send app-x-changelog 1", "commit a@11"]);
      assert.equal(committer.dueInMs(script.tasks), 29_950);

      await flushIdleTask();
      assert.equal(committer.dueInMs(script.tasks), 5_000);

      script.consumer.lags.set(repartition, 0);
      assert.equal(committer.dueInMs(script.tasks), 1_000);
    },
    { commitMs: 50 },
  ));

test("an early commit does not bring the next checkpoint forward", () =>
  run({ commitIntervalMs: undefined }, async (committer, script) => {
    await script.process("a", ["1"]);
    await committer.maintainCaches(script.tasks);
    await committer.commitDue(script.tasks);
    assert.equal(committer.dueInMs(script.tasks), 30_000);

    await script.clock.after(30_000);
    await committer.commitDue(script.tasks);
    assert.deepEqual([checkpointCount(script), committer.dueInMs(script.tasks)], [1, Infinity]);

    await script.process("a", ["1"]);
    assert.equal(committer.dueInMs(script.tasks), 30_000);
  }));

test("a requested commit writes a checkpoint, also after an early commit", () =>
  run({ commitIntervalMs: undefined }, async (committer, script) => {
    await script.process("a", ["1"]);
    await committer.maintainCaches(script.tasks);
    await committer.commitDue(script.tasks);

    await script.clock.after(5_000);
    script.tasks[0]!.task.requestCommit();
    await committer.commitDue(script.tasks);
    assert.equal(checkpointCount(script), 1);
  }));

test("a task with a store that has no changelog does not commit early", () =>
  run(
    { commitIntervalMs: undefined },
    async (committer, script) => {
      await script.process("a", ["1"]);
      await committer.maintainCaches(script.tasks);
      assert.equal(committer.dueInMs(script.tasks), 30_000);
    },
    {
      topology: (builder) => void builder.table(a, { store: { name: "unlogged", logging: false } }),
    },
  ));

test("when the caches exceed their limit, the largest one is flushed", async () => {
  for (const [larger, smaller, store] of [
    ["a", repartition, "x"],
    [repartition, "a", "y"],
  ] as const) {
    await run({ statestoreCacheMaxBytes: 2 * ROW_BYTES + 3 }, async (committer, script) => {
      script.consumer.lags.set("a", 1).set(repartition, 1);
      await script.process(smaller, ["1"], "v");
      for (const [value, expected] of [
        ["vv", []],
        ["vvv", [`send app-${store}-changelog 1`]],
      ] as const) {
        await script.process(larger, ["1"], value);
        await committer.maintainCaches(script.tasks);
        assert.deepEqual(script.takeEvents(), expected);
      }
    });
  }
});

test("clean entries are evicted before dirty ones, a quarter of the store's cache at a time", () =>
  run({ statestoreCacheMaxBytes: 700 }, async (committer, script) => {
    const value = "v".repeat(100 - ROW_BYTES);
    await script.process("a", ["1", "2", "3", "4", "5", "6"], value);
    await committer.commit(LAST);
    script.takeEvents();
    script.consumer.lags.set("a", 1);
    await script.process("a", ["7", "8"], value);
    await committer.maintainCaches(script.tasks);
    const { logged, dirtyBytes } = script.tasks[0]!.task.store("x");
    assert.deepEqual([logged.cleanBytes, dirtyBytes, script.takeEvents()], [400, 200, []]);
  }));

test("a flush hands its records to the producer after each time slice", async () => {
  for (const lag of [0, 1]) {
    await run({ statestoreCacheMaxBytes: 1 }, async (committer, script) => {
      script.consumer.lags.set("a", lag);
      await script.process("a", ["1"]);
      while (!script.parts.timeSlicer.isSpent());
      await committer.maintainCaches(script.tasks);
      assert.ok(script.takeEvents().includes("drain"));
    });
  }
});

test("after a transaction has outlasted its timeout, records are buffered until the commit", () =>
  run({ processingGuarantee: "exactly_once_v2" }, async (committer, script) => {
    for (const openMs of [30_000, 31_000]) {
      await committer.drain();
      assert.deepEqual(script.takeEvents(), ["drain"]);
      await script.clock.after(openMs);
      assert.equal(committer.abandonTransaction() !== undefined, openMs > 30_500);
    }
    await committer.drain();
    assert.deepEqual(script.takeEvents(), []);
  }));
