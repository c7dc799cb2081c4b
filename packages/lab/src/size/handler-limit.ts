import { abortable } from "@naru/client/tools";
import { messageOf, type Clock } from "@naru/runtime";
import { indexes } from "../statistics.ts";

/** Minimum throughput gain from doubling the concurrency for the search to continue. */
const GAIN_MIN = 1.1;
const CALLS_PER_THREAD_MIN = 2;

export interface HandlerSearch {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Minimum time for which each concurrency level is measured. */
  readonly stepMs: number;
  readonly threadsMax: number;
  readonly onStep: (step: HandlerStep) => void;
}

export interface HandlerStep {
  readonly threads: number;
  readonly callsPerSecond: number;
}

/**
 * Calls a handler with a concurrency of 1, 2, 4 and so on, until doubling gains less than 10%.
 * Resolves to the last step with such a gain. Rejects on the first handler error, because failing
 * calls are often fast and would inflate the rate.
 */
export function handlerLimit(call: () => unknown, search: HandlerSearch): Promise<HandlerStep> {
  return abortable(search, () => findBestStep(call, search));
}

async function findBestStep(call: () => unknown, search: HandlerSearch): Promise<HandlerStep> {
  // The first call is not measured, because it may open connections and load modules.
  await callConcurrently(call, 1, (count) => count < 1);
  let best = await step(call, 1, search);
  while (best.threads < search.threadsMax) {
    const next = await step(call, Math.min(best.threads * 2, search.threadsMax), search);
    if (next.callsPerSecond < best.callsPerSecond * GAIN_MIN) break;
    best = next;
  }
  return best;
}

async function step(
  call: () => unknown,
  threads: number,
  search: HandlerSearch,
): Promise<HandlerStep> {
  const { clock, signal, stepMs } = search;
  const fromMs = clock.monotonicMs();
  const count = await callConcurrently(
    call,
    threads,
    (startedCount) =>
      !signal.aborted &&
      (startedCount < threads * CALLS_PER_THREAD_MIN || clock.monotonicMs() - fromMs < stepMs),
  );
  signal.throwIfAborted();
  const result = { threads, callsPerSecond: (count * 1_000) / (clock.monotonicMs() - fromMs) };
  search.onStep(result);
  return result;
}

/** Calls the handler in concurrent loops, and resolves to the number of completed calls. */
async function callConcurrently(
  call: () => unknown,
  threads: number,
  shouldContinue: (startedCount: number) => boolean,
): Promise<number> {
  const errors: unknown[] = [];
  let count = 0;
  const thread = async (): Promise<void> => {
    while (errors.length === 0 && shouldContinue(count)) {
      count += 1;
      await call();
    }
  };

  await Promise.all(
    indexes(threads).map(() => thread().catch((error: unknown) => errors.push(error))),
  );
  if (errors.length === 0) return count;

  throw new Error(`the handler failed with a concurrency of ${threads}: ${messageOf(errors[0])}`, {
    cause: errors[0],
  });
}
