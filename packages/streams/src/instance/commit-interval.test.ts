import assert from "node:assert/strict";
import { test } from "node:test";
import type { Kafka } from "@naru/client";
import type { StreamsOptions } from "../index.ts";
import { CommitInterval } from "./commit-interval.ts";
import { a, out, ScriptedTasks } from "./scripted-tasks.fixture.ts";

interface Load {
  /** The unprocessed records after this many milliseconds. Each takes 10 ms. */
  readonly lagAt: (ms: number) => number;
  readonly stallsAtMs?: number;
  readonly options?: Partial<StreamsOptions>;
}

/** Returns the time until the first commit is due. */
async function intervalMs({ lagAt, stallsAtMs = Infinity, options = {} }: Load): Promise<number> {
  let ms = 0;
  await ScriptedTasks.run(
    { define: (builder) => builder.stream(a).to(out), options },
    async (script) => {
      // Unlike the simulated clock, this one advances during synchronous work.
      const kafka = { runtime: { clock: { monotonicMs: () => ms } } } as Kafka;
      const interval = new CommitInterval({ ...script.parts, kafka });
      while (interval.dueAtMs(0, script.tasks) > ms) {
        if (ms < stallsAtMs) await script.poll("a", ["key"]);
        interval.measure(() => {
          ms += 10;
          return script.tasks[0]!.process();
        });
        script.consumer.lags.set("a", Math.max(0, lagAt(ms)));
      }
    },
  );
  return ms;
}

const endless = (): number => 1_000_000;

test("a backlog extends the interval to 3 s", async () => {
  assert.equal(await intervalMs({ lagAt: endless }), 3_000);
});

test("an application near its capacity commits after 100 ms, although it always has a lag", async () => {
  assert.equal(await intervalMs({ lagAt: () => 20 }), 100);
});

test("the end of a backlog is committed at once, even if live input follows", async () => {
  assert.equal(await intervalMs({ lagAt: (ms) => 100 - ms / 10 }), 1_000);
  assert.equal(await intervalMs({ lagAt: (ms) => Math.max(50, 100 - ms / 10) }), 1_000);
  assert.equal(await intervalMs({ lagAt: (ms) => (ms < 500 ? endless() : 0) }), 500);
});

test("a backlog that makes no progress is committed after 100 ms", async () => {
  assert.equal(await intervalMs({ lagAt: endless, stallsAtMs: 500 }), 600);
});

test("commitIntervalMs and the transaction timeout limit the interval of a backlog", async () => {
  assert.equal(await intervalMs({ lagAt: endless, options: { commitIntervalMs: 100 } }), 100);
  const producer = { transactionTimeoutMs: 2_000 };
  assert.equal(await intervalMs({ lagAt: endless, options: { producer } }), 500);
});

test("a commit is due at once if flushing the cache would take more than 3 s", () =>
  ScriptedTasks.run(
    { define: (builder) => builder.stream(a).groupByKey().count() },
    async (script) => {
      const { tasks, clock } = script;
      const interval = new CommitInterval(script.parts);
      await script.process(
        "a",
        Array.from({ length: 200 }, (_, at) => `${at}`),
      );

      const isDueAfterFlushOf = async (ms: number): Promise<boolean> => {
        await interval.measureFlush(tasks, () => clock.after(ms));
        return interval.dueAtMs(clock.monotonicMs(), tasks) < clock.monotonicMs();
      };
      assert.deepEqual(
        [await isDueAfterFlushOf(2_900), await isDueAfterFlushOf(3_100)],
        [false, true],
      );
    },
  ));
