import assert from "node:assert/strict";
import { describe, test, type TestContext } from "node:test";
import { large } from "@naru/harness/test-size";
import { ConsumerGroup } from "../../../packages/broker/src/coordinator/group/consumer/consumer-group.ts";
import type { LogConfig } from "../../../packages/broker/src/log/log-config.ts";
import { Log } from "../../../packages/broker/src/log/log.ts";
import { plant } from "../plant.fixture.ts";
import { simulateDiskUse } from "./disk-use-simulation.ts";
import { simulateRetention } from "./retention-simulation.ts";

const SEED_COUNT_MAX = 10;

test("a cluster keeps and deletes what the model requires, and every rule applies", async () => {
  const first = await simulateRetention({ seed: 1 });
  const second = await simulateRetention({ seed: 2 });

  assert.deepEqual([first.findings, second.findings], [[], []]);
  assert.deepEqual(
    [...first.unusedRules].filter((rule) => second.unusedRules.has(rule)),
    [],
  );
});

test("disk use and the cleaner's writes stay within their bounds", async () => {
  assert.deepEqual(await simulateDiskUse({ seed: 1 }), []);
});

async function assertFound(context: TestContext, expected: RegExp): Promise<void> {
  for (let seed = 1; seed <= SEED_COUNT_MAX; seed += 1) {
    const { findings } = await simulateRetention({ seed });
    const finding = findings.find((each) => expected.test(each));
    if (finding !== undefined) return context.diagnostic(`seed ${seed}: ${finding}`);
  }
  assert.fail(`${SEED_COUNT_MAX} seeds did not find it.`);
}

/** Gives each compacted log a wrong configuration before the cleaner reads it. */
function plantInCleaner(
  context: TestContext,
  wrong: (config: LogConfig) => Partial<LogConfig>,
): void {
  plant(context, [Log.prototype, "cleanable"], (log, cleanable) => {
    log.updateConfig({ ...log.config, ...wrong(log.config) });
    return cleanable;
  });
}

describe("the retention model detects an injected bug", large, () => {
  test("prepareRetention ignores cleanup.policy", (context) => {
    plant(context, [Log.prototype, "prepareRetention"], (log, prepare) => (nowMs) => {
      const { config } = log;
      log.updateConfig({ ...config, cleanupDelete: true });
      const isDue = prepare(nowMs);
      log.updateConfig(config);
      return isDue;
    });
    return assertFound(context, /lost latest value of a key/);
  });

  test("retention never runs", (context) => {
    plant(context, [Log.prototype, "prepareRetention"], () => () => false);
    return assertFound(context, /leftover record/);
  });

  test("the cleaner ignores min.compaction.lag.ms", (context) => {
    plantInCleaner(context, () => ({ minCompactionLagMs: 0 }));
    return assertFound(context, /lost record within min.compaction.lag.ms/);
  });

  test("an idle log ignores max.compaction.lag.ms", (context) => {
    plant(context, [Log.prototype, "roll"], () => () => {});
    return assertFound(context, /leftover overwritten value/);
  });

  test("tombstones expire after segment.ms", (context) => {
    plantInCleaner(context, ({ segmentMs }) => ({ deleteRetentionMs: segmentMs }));
    return assertFound(context, /lost tombstone/);
  });

  test("producers expire after retention.ms", (context) => {
    plant(
      context,
      [Log.prototype, "expireProducers"],
      (log, expire) => (nowMs, expirationMs) =>
        expire(nowMs, log.config.retentionMs < 0 ? expirationMs : log.config.retentionMs),
    );
    return assertFound(context, /lost producer/);
  });

  test("the offsets of a subscribed topic expire", (context) => {
    plant(context, [ConsumerGroup.prototype, "isSubscribedTo"], () => () => false);
    return assertFound(context, /lost old offset of a subscribed topic/);
  });

  test("the files of a deleted replica are never removed", (context) => {
    plant(context, [Log.prototype, "delete"], (_, remove) => async (removals) => {
      await remove(removals);
      for (const timer of removals ?? []) timer.cancel();
    });
    return assertFound(context, /leftover unassigned replica/);
  });
});
