// Goal: a listener keeps its guarantees with every combination of options, under any fault.
// Method: brokers and listeners run in a seeded simulation, and each seed draws a plan. This file
// runs one seed, and shows that the checks detect violations.
// The other seeds run in `scenarios.slow.test.ts`.
import assert from "node:assert/strict";
import { test } from "node:test";
import { keyHashOf } from "@naru/client/parts";
import { sample, slow } from "@naru/harness/test-size";
import { runModel, type InjectedBug } from "./listener-model.ts";
import { NO_WAITS, planOf, type Plan } from "./plan.ts";
import { COLLIDING_ROWS } from "./writer.ts";

test("listeners keep their guarantees, seed 5", async () => {
  const { violations } = await runModel({ seed: 5, plan: planOf(5) });
  assert.deepEqual(violations, []);
});

const plan: Plan = {
  ...NO_WAITS,
  ordering: "partition",
  batch: false,
  hasOrderingKey: false,
  isolateHotKeys: false,
  policy: "retries forever",
  transactional: false,
  concurrency: 3,
  membership: "cooperative-sticky",
  handlerTimeoutMs: 10_000,
  autoOffsetReset: "earliest",
  maxPollIntervalMs: undefined,
  maxBufferedBytes: undefined,
  hasAbortedInput: false,
  partitionCount: 3,
  outage: "none",
  hasPauses: false,
  hasDowntime: false,
  rejected: "nothing",
  faults: "crashes",
};
/** Not every seed triggers a fault or a planted bug, so several are tried. */
const SEEDS_MAX = 10;

for (const faults of ["power loss", "unclean election", "deleted records", "new topic"] as const) {
  test(`the fault "${faults}" removes records that handlers have seen`, slow, async () => {
    const faulty: Plan = { ...plan, ordering: "none", concurrency: 8, faults };
    for (let seed = 1; seed <= SEEDS_MAX; seed += 1) {
      const result = await runModel({ seed, recordCount: 60, plan: faulty });
      if (result.vanishedCount > 0 && result.powerLossCount > 0 && result.processCount > 3) return;
    }
    assert.fail("no seed had vanished records, a power loss and a replaced process");
  });
}

for (const isolateHotKeys of [true, "with collisions"] as const) {
  test(
    `listeners isolate keys in the model, with isolateHotKeys ${isolateHotKeys}`,
    slow,
    async () => {
      const isolating: Plan = { ...plan, ordering: "key", concurrency: 8, isolateHotKeys };
      for (let seed = 1; seed <= SEEDS_MAX; seed += 1)
        if ((await runModel({ seed, plan: isolating })).isolatedCommitCount > 0) return;
      assert.fail("no seed committed an isolated key");
    },
  );
}

test("the colliding rows have equal hashes", () => {
  for (const [one, other] of COLLIDING_ROWS)
    assert.equal(keyHashOf(Buffer.from(one)), keyHashOf(Buffer.from(other)));
});

interface Plant {
  readonly differs?: Partial<Plan>;
  readonly planted: InjectedBug;
  /** The expected violation messages. */
  readonly found: readonly RegExp[];
}

const plants: Readonly<Record<string, Plant>> = {
  "records are dead-lettered instead of retried": {
    planted: { options: { retry: { attempts: 1 } } },
    found: [/is lost/],
  },
  "partition order is not preserved": {
    planted: { options: { ordering: "none" } },
    found: [/began before an earlier record was done/, /began while/],
  },
  "key order is not preserved": {
    differs: { ordering: "key" },
    planted: { options: { ordering: "none" } },
    found: [/began before an earlier record was done/, /the table has \d+ instead of/],
  },
  "handlers resolve before they are done": {
    planted: { resolvesEarly: true },
    found: [/was committed before/, /exceeds the concurrency/],
  },
  "retries start too early": {
    planted: { options: { retry: { backoff: { delay: 50, multiplier: 2 } } } },
    found: [/came after 50 ms, not 100 ms/],
  },
  "a record gets too many attempts": {
    differs: { policy: "three attempts" },
    planted: { options: { retry: { attempts: 4 } } },
    found: [/exceeds the limit/, /repeats a record that this owner has finished/],
  },
  "a record is dead-lettered too early": {
    differs: { policy: "retry topics" },
    planted: { options: { retryableTopic: { attempts: 2 } } },
    found: [/is a dead letter before its last attempt/],
  },
  "an excluded error is retried": {
    differs: { policy: "excluded errors" },
    planted: { options: { retryableTopic: { attempts: 3, backoff: { delay: 400 } } } },
    found: [/follows no failed attempt/, /came after \d+ ms, not 500 ms/],
  },
  "aborted records reach handlers": {
    differs: { hasAbortedInput: true, faults: "none" },
    planted: { options: { consumer: { isolationLevel: "read_uncommitted" } } },
    found: [/an aborted record/],
  },
  "batches are too large": {
    differs: { batch: true },
    planted: { options: { consumer: { autoOffsetReset: "earliest" } } },
    found: [/too large a batch/],
  },
  "a second group repeats the transactions": {
    differs: { transactional: true },
    planted: { lastGroupId: "other" },
    found: [/has a second output/],
  },
  "records are duplicated without any fault": {
    differs: { faults: "rebalances" },
    planted: { options: { commitIntervalMs: 3_600_000 }, staysOpen: true },
    found: [/was already processed/, /and not committed at/, /began after its listener was closed/],
  },
  "a paused listener continues": {
    differs: { faults: "none", hasPauses: true },
    planted: { tamper: (listener) => (listener.pause = () => {}) },
    found: [/while its partition was paused/],
  },
  "a stopped partition continues": {
    differs: { faults: "none" },
    planted: {
      tamper: (listener, clock) =>
        listener.on("failed", () => void clock.schedule(1, () => listener.resume())),
    },
    found: [/while its partition was stopped/],
  },
  "a slot stays idle, and the memory is exceeded": {
    differs: { faults: "none", ordering: "key", maxBufferedBytes: 8_000, partitionCount: 1 },
    planted: { options: { retry: { backoff: { delay: 5_000 } }, maxBufferedBytes: 1e6 } },
    found: [/although a slot was free/, /waited in memory/],
  },
  "a batch does not wait to fill": {
    differs: { faults: "none", batch: "fills" },
    planted: { options: { batch: true } },
    found: [/starts a batch of \d+ after only/],
  },
  "a handler times out early": {
    differs: { faults: "none" },
    planted: { options: { handlerTimeoutMs: 9_000 } },
    found: [/timed out early/],
  },
  "a failed record is committed without its dead letter": {
    differs: { faults: "none", policy: "dead letters after three attempts" },
    planted: { falsify: () => ({ forwarded: [] }) },
    found: [/was committed before/, /began before an earlier record was done/],
  },
  "dead letters are repeated with another key": {
    differs: { faults: "none", policy: "dead letters after three attempts" },
    planted: {
      falsify: ({ forwarded }) => ({
        forwarded: forwarded.flatMap((it) => [it, { ...it, key: "other" }]),
      }),
    },
    found: [/has the wrong key/, /a second copy/],
  },
  "nothing is committed, and an assertion fails": {
    differs: { faults: "none" },
    planted: { falsify: () => ({ commits: [], errors: ["stopped after an unrecoverable error"] }) },
    found: [/before its first commit/, /unrecoverable error/],
  },
  "a batch that timed out is retried too early": {
    differs: { faults: "none", batch: true },
    planted: { options: { retry: { backoff: { delay: 10 } } } },
    found: [/came 10 ms after a timeout/],
  },
  "retries use every slot": {
    differs: { faults: "none", ordering: "none", policy: "three attempts", outage: "database" },
    planted: { options: { concurrency: 20 } },
    found: [/one retry too many/],
  },
  "the rate limit is exceeded": {
    differs: { faults: "none", rateLimit: "low" },
    planted: { options: { rateLimit: { calls: 20, perMs: 1_000 } } },
    found: [/exceeds the rate limit/, /is part of a burst/],
  },
  "the rate limit is not reached": {
    differs: { faults: "none", rateLimit: "high", ordering: "none", concurrency: 8 },
    planted: { options: { rateLimit: { calls: 5, perMs: 1_000 } } },
    found: [/although a slot was free/],
  },
  "a delay ends early": {
    differs: { faults: "none", delayMs: 700 },
    planted: { options: { delayMs: 690 } },
    found: [/before its delay had passed/],
  },
  "close exceeds its timeout": {
    planted: { options: { handlerTimeoutMs: 60_000 }, closesLateByMs: 10_000 },
    found: [/close did not resolve/],
  },
};

for (const [name, { differs, planted: injectedBug, found }] of sample(Object.entries(plants))) {
  test(`the checks detect a violation when ${name}`, async () => {
    let missing = found;
    for (let seed = 1; seed <= SEEDS_MAX && missing.length > 0; seed += 1) {
      const options = { seed, recordCount: 60, plan: { ...plan, ...differs }, injectedBug };
      const { violations } = await runModel(options);
      missing = missing.filter((pattern) => !violations.some((each) => pattern.test(each)));
    }
    assert.deepEqual(missing, []);
  });
}
