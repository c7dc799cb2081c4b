import assert from "node:assert/strict";
import { test } from "node:test";
import { Hold, Reject, SerdeUnavailableError } from "../hold-and-reject.ts";
import type { RetryableTopicOptions } from "../retryable-topic-options.ts";
import { route } from "./routing.ts";
import { topicChain } from "./topic-chain.ts";

/** Returns the next topic's suffix after a failure. `from` is a retry topic index, or -1. */
function routeAfter(
  thrown: unknown,
  options: RetryableTopicOptions = {},
  { attempt = 1, from = -1, ageMs = 0 } = {},
): string | undefined {
  const chain = topicChain(options);
  return route(chain, options, { from: chain.retries[from], attempt, thrown, ageMs }).topic?.suffix;
}

class UnpaidOrder extends RangeError {
  override readonly name = "UnpaidOrderError";
}
const error = new Error("fails");
const unpaid = new UnpaidOrder("not paid");
const wrapped = new Error("fails", { cause: unpaid });

test("a failing record moves through the retry topics until its attempts are exhausted", () => {
  const options = { attempts: 4, backoff: { delay: 10, multiplier: 2, maxDelay: 20 } };
  assert.equal(routeAfter(error, options), "-retry-10");
  assert.equal(routeAfter(error, options, { attempt: 2, from: 0 }), "-retry-20");
  assert.equal(routeAfter(error, options, { attempt: 3, from: 1 }), "-retry-20", "reused");
  assert.equal(routeAfter(error, options, { attempt: 4, from: 1 }), "-dlt");
});

test("routing picks the next topic in the chain, and uses the attempt only for an obsolete topic", () => {
  const options = { attempts: 4, backoff: { delay: 10, multiplier: 2 } };
  assert.equal(routeAfter(error, options, { attempt: 1, from: 0 }), "-retry-20");
  assert.equal(routeAfter(error, options, { attempt: 3 }), "-retry-10");
  assert.equal(routeAfter(error, options, { attempt: 2, from: 2 }), "-dlt", "the chain has ended");
  const capped = { attempts: 9, backoff: { delay: 10, multiplier: 2, maxDelay: 40 } };
  const from = { suffix: "-retry-5", delayMs: 5, isReused: false };
  assert.deepEqual(
    [1, 2, 3, 8].map(
      (attempt) =>
        route(topicChain(capped), capped, { from, attempt, thrown: error, ageMs: 0 }).topic?.suffix,
    ),
    ["-retry-10", "-retry-20", "-retry-40", "-retry-40"],
  );
});

test("rejected and timed-out records are dead-lettered immediately, and held records are retried", () => {
  assert.equal(routeAfter(new Reject("no such order")), "-dlt");
  assert.equal(routeAfter(new Hold("not paid yet")), "-retry");
  assert.equal(routeAfter(error, { timeout: 5_000 }, { ageMs: 5_000 }), "-retry");
  assert.equal(routeAfter(error, { timeout: 5_000 }, { ageMs: 5_001 }), "-dlt");
});

test("include and exclude match errors by class or name, and by cause with traversingCauses", () => {
  const suffixOf: readonly [RetryableTopicOptions, thrown: unknown, suffix: string][] = [
    [{ exclude: [RangeError] }, unpaid, "-dlt"],
    [{ exclude: [RangeError] }, error, "-retry"],
    [{ excludeNames: ["UnpaidOrder"] }, unpaid, "-dlt"],
    [{ excludeNames: ["UnpaidOrderError"] }, unpaid, "-dlt"],
    [{ excludeNames: ["RangeError"] }, unpaid, "-dlt"],
    [{ exclude: [RangeError] }, wrapped, "-retry"],
    [{ exclude: [RangeError], traversingCauses: true }, wrapped, "-dlt"],
    [{ include: [RangeError] }, unpaid, "-retry"],
    [{ include: [RangeError] }, error, "-dlt"],
    [{ includeNames: ["UnpaidOrder"] }, error, "-dlt"],
    [{ include: [RangeError], traversingCauses: true }, wrapped, "-retry"],
    [{ include: [RangeError] }, new SerdeUnavailableError(), "-retry"],
    [{ exclude: [RangeError] }, "no error at all", "-retry"],
  ];
  for (const [options, thrown, suffix] of suffixOf) {
    assert.equal(routeAfter(thrown, options), suffix, JSON.stringify([options, String(thrown)]));
  }
});

test("errors can be routed to their own dead-letter topic, and NO_DLT has no dead-letter topic", () => {
  const options = {
    attempts: 1,
    exceptionBasedDltRouting: [{ suffix: "-unpaid", exceptions: [UnpaidOrder] }],
  };
  assert.equal(routeAfter(unpaid, options), "-unpaid-dlt");
  assert.equal(routeAfter(error, options), "-dlt");
  assert.equal(routeAfter(wrapped, options), "-dlt");
  assert.equal(routeAfter(wrapped, { ...options, traversingCauses: true }), "-unpaid-dlt");
  assert.equal(routeAfter(error, { attempts: 1, dltStrategy: "NO_DLT" }), undefined);
});
