// Goal: a listener keeps its delivery guarantees under any fault.
// Method: Naru's broker and the listeners run in a seeded simulation. Each check must also detect a
// program that violates its guarantee on purpose.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { seedsOfTest } from "@naru/harness/seed";
import { bySize, sample, slow } from "@naru/harness/test-size";
import type { ListenerPlan } from "./listener-plan.ts";
import { listenUnderFaults, verifyGuarantees, type InjectedBug } from "./listeners-under-faults.ts";

describe("listeners keep their delivery guarantees under faults", () => {
  const count = bySize({ small: 1, medium: 15, large: 50 });
  for (const seed of seedsOfTest({ first: 1_000, count })) {
    test(`seed ${seed}`, async () => {
      await verifyGuarantees(seed);
    });
  }
});

test("the faults include power losses and replaced processes", slow, async () => {
  let [processes, powerLosses] = [0, 0];
  for (const seed of [0, 4, 8]) {
    const outcome = await verifyGuarantees(seed);
    assert.ok(outcome.commits > 0);
    processes += outcome.processes;
    powerLosses += outcome.powerLosses;
  }
  assert.ok(processes > 9, "processes were killed or closed, and replaced");
  assert.ok(powerLosses > 0);
});

/** Not every seed triggers a planted bug, so several are tried. */
const SEEDS_MAX = 10;
const plan: ListenerPlan = {
  membership: "cooperative-sticky",
  ordering: "partition",
  concurrency: 3,
  retries: "in place",
  attempts: undefined,
  handlerTimeoutMs: 10_000,
  autoOffsetReset: "earliest",
  maxPollIntervalMs: undefined,
  maxBufferedBytes: undefined,
  inTransactions: false,
  hasOnlyHandlerFaults: false,
};

interface Plant {
  readonly differs?: Partial<ListenerPlan>;
  readonly planted: InjectedBug;
  /** The expected violation message. */
  readonly found: RegExp;
}

const plants: Readonly<Record<string, Plant>> = {
  "records are skipped after a failure": {
    planted: { options: { retry: { attempts: 1 } } },
    found: /is lost/,
  },
  "partition order is not preserved": {
    planted: { options: { ordering: "none" } },
    found: /began before an earlier record was done/,
  },
  "key order is not preserved": {
    differs: { ordering: "key" },
    planted: { options: { ordering: "none" } },
    found: /began before an earlier record was done/,
  },
  "handlers resolve before they are done": {
    planted: { resolvesEarly: true },
    found: /was committed before/,
  },
  "retries start too early": {
    planted: { options: { retry: { backoff: { delay: 50, multiplier: 2 } } } },
    found: /came after 50 ms, not 100 ms/,
  },
  "a record gets too many attempts": {
    differs: { attempts: 3 },
    planted: { options: { retry: { attempts: 4 } } },
    found: /exceeds the limit/,
  },
  "a record is dead-lettered too early": {
    differs: { retries: "from topics", attempts: 3 },
    planted: { options: { retryableTopic: { attempts: 2 } } },
    found: /is a dead letter before its last attempt/,
  },
  "retry topics have too short a delay": {
    differs: { retries: "from topics", attempts: 3 },
    planted: { options: { retryableTopic: { attempts: 3, backoff: { delay: 400 } } } },
    found: /came after \d+ ms, not 500 ms/,
  },
  "aborted records reach handlers": {
    differs: { inTransactions: true },
    planted: { options: { consumer: { autoOffsetReset: "earliest" } } },
    found: /an aborted record/,
  },
  "records are duplicated without any fault": {
    differs: { hasOnlyHandlerFaults: true },
    planted: { options: { commitIntervalMs: 3_600_000 }, staysOpen: true },
    found: /was already processed/,
  },
  "close exceeds its timeout": {
    differs: { handlerTimeoutMs: 60_000 },
    planted: { closesLateByMs: 10_000 },
    found: /close did not resolve/,
  },
  "records are processed after close": {
    planted: { staysOpen: true },
    found: /began after its listener was closed/,
  },
};

for (const [name, { differs, planted: injectedBug, found }] of sample(Object.entries(plants))) {
  test(`the checks detect a violation when ${name}`, async () => {
    let message = "";
    for (let seed = 1; seed <= SEEDS_MAX && !found.test(message); seed += 1) {
      const outcome = await listenUnderFaults({
        seed,
        recordCount: 60,
        plan: { ...plan, ...differs },
        injectedBug,
      });
      message = outcome.violations.join("\n");
    }
    assert.match(message, found);
  });
}
