import assert from "node:assert/strict";
import { describe, test, type TestContext } from "node:test";
import { bySize, large } from "@naru/harness/test-size";
import { ShareReader } from "../../../packages/client/src/share/share-reader.ts";
import { FailureBackpressure } from "../../../packages/listener/src/share/failure-backpressure.ts";
import { GroupLimits } from "../../../packages/listener/src/share/group-limits.ts";
import { Job } from "../../../packages/listener/src/share/job.ts";
import { ArchivedRecordsLog } from "../../../packages/broker/src/share-partition/archived-records-log.ts";
import { simulateJobQueue, simulateJobQueues } from "./job-queue.ts";

const SEED_COUNT_MAX = 100;

for (const seed of bySize({ small: [1], medium: [1], large: [1, 2, 5] })) {
  test(`listeners account for every job, seed ${seed}`, async () => {
    assert.deepEqual((await simulateJobQueues({ seed })).findings, []);
  });
}

/** Runs seeds until one reports `expected`. `firstSeed` is a seed known to expose the bug. */
async function assertFound(context: TestContext, expected: RegExp, firstSeed = 1): Promise<void> {
  for (let seed = firstSeed; seed < firstSeed + SEED_COUNT_MAX; seed += 1) {
    const { findings } = await simulateJobQueue("share group", { seed });
    const finding = findings.find((each) => expected.test(each));
    if (finding !== undefined) return context.diagnostic(`seed ${seed}: ${finding}`);
  }
  assert.fail(`${SEED_COUNT_MAX} seeds did not find it.`);
}

describe("the job ledger detects an injected bug", large, () => {
  test("closing releases the records of an open fetch", (context) => {
    context.mock.getter(ShareReader.prototype, "isFetching", () => false);
    return assertFound(context, /wasted delivery/, 11);
  });

  test("failing jobs do not slow acquisition", (context) => {
    context.mock.method(FailureBackpressure.prototype, "recordFailure", () => {});
    return assertFound(context, /lost backlog/);
  });

  test("every pause releases the waiting jobs", (context) => {
    context.mock.getter(Job.prototype, "hasSpareDelivery", () => true);
    return assertFound(context, /wasted delivery/, 2);
  });

  test("late deliveries run concurrently with other jobs", (context) => {
    context.mock.method(GroupLimits.prototype, "isNearDeliveryLimit", () => false);
    return assertFound(context, /not isolated/);
  });

  test("the broker does not log archived records", (context) => {
    context.mock.method(ArchivedRecordsLog.prototype, "add", () => {});
    return assertFound(context, /lost job/);
  });
});
