import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize, large } from "@naru/harness/test-size";
import { RunningTask } from "../../../packages/streams/src/instance/running-task.ts";
import { Subscriber } from "../../../packages/streams/src/processors/foreign-key-join.ts";
import { RecordQueue } from "../../../packages/streams/src/task/record-queue.ts";
import { enrichment } from "./enrichment.ts";
import { evolvingJoins } from "./evolving-joins.ts";
import { simulateStreams } from "./streams-simulation.ts";

test("a streams application keeps its processing guarantees under faults", async () => {
  for (let seed = 1; seed <= bySize({ small: 1, medium: 3, large: 6 }); seed += 1)
    assert.deepEqual((await simulateStreams({ seed })).findings, [], `seed ${seed}`);
});

test("an injected bug is detected: state is checkpointed before its transaction commits", async (context) => {
  const offsets = Reflect.get(RunningTask.prototype, "offsets");
  context.mock.method(RunningTask.prototype, "offsets", function (this: RunningTask) {
    // Ignores the error, because a full disk also fails the regular checkpoint.
    this.checkpoint({ isDue: true }).catch(() => {});
    return offsets.call(this);
  });
  const wrong: string[] = [];
  for (let seed = 1; seed <= 100 && wrong.length === 0; seed += 3) {
    context.diagnostic(`seed ${seed}`);
    wrong.push(
      ...(await simulateStreams({ seed })).findings.filter((finding) =>
        finding.startsWith("result "),
      ),
    );
  }
  assert.notDeepEqual(wrong, []);
});

test("an injected bug is detected: a task with a backlog commits without flushing its cache", async (context) => {
  context.mock.getter(RunningTask.prototype, "hasDirtyCache", function (this: RunningTask) {
    return !this.hasBacklog && this.task.stores.some(({ dirtyBytes }) => dirtyBytes > 0);
  });
  const findings: string[] = [];
  for (let seed = 1; seed <= 30 && findings.length === 0; seed += 1) {
    context.diagnostic(`seed ${seed}`);
    findings.push(...(await simulateStreams({ seed })).findings);
  }
  assert.match(findings.join(), /result count events/);
});

test("every kind of join matches its ledger through each change that is safe to roll", async () => {
  assert.deepEqual((await simulateStreams({ seed: 7, application: evolvingJoins })).findings, []);
});

test("lookups and foreign-key joins match their ledger under faults", async () => {
  for (let seed = 2; seed <= 3; seed += 1)
    assert.deepEqual(
      (await simulateStreams({ seed, application: enrichment })).findings,
      [],
      `seed ${seed}`,
    );
});

test(
  "injected bugs are detected: a commit passes a call in flight, and a stale deletion is dropped",
  large,
  async (context) => {
    context.mock.method(RecordQueue.prototype, "markInFlight", () => {});
    context.mock.method(Subscriber.prototype, "resubscribe", () => true);
    let undetected = ["result visit", "result row inner"];
    for (let seed = 2; seed <= 40 && undetected.length > 0; seed += 1) {
      context.diagnostic(`seed ${seed}`);
      const { findings } = await simulateStreams({ seed, application: enrichment });
      undetected = undetected.filter((start) => !findings.some((each) => each.startsWith(start)));
    }
    assert.deepEqual(undetected, []);
  },
);
