import assert from "node:assert/strict";
import {
  startTestBroker,
  type TestBroker,
  type TestBrokerOptions,
  type WaitOptions,
} from "../src/index.ts";

/** Long enough for a busy machine. */
export const LONG_TIMEOUT_MS = 60_000;

/** Starts a test broker whose waits do not time out under load. */
export function startLongTimeoutBroker(options: TestBrokerOptions = {}): Promise<TestBroker> {
  return startTestBroker({ timeoutMs: LONG_TIMEOUT_MS, ...options });
}

/** Asserts that a wait never resolves, and retries it until it times out for the given reason. */
export async function assertTimesOut(
  wait: (options: WaitOptions) => Promise<unknown>,
  reason: RegExp,
): Promise<void> {
  let message = "";
  for (let timeoutMs = 200; timeoutMs < LONG_TIMEOUT_MS && !reason.test(message); timeoutMs *= 2) {
    const waiting = wait({ timeoutMs });
    await assert.rejects(waiting, { code: "TIMED_OUT" });
    message = String(await waiting.catch(String));
  }
  assert.match(message, reason);
}
