import { exponentialBackoffMs } from "./backoff.ts";
import { isDiskError } from "./disk.ts";

/** A queued close takes about a millisecond, and a virus scanner can take seconds. */
const BACKOFF = { initialMs: 1, maxMs: 100 };
/** Equals the time after which the broker treats a sync as stalled. */
const WAIT_MS_MAX = 30_000;

/** Returns whether a rename or removal failed only because a file is open. */
export function isFileInUse(error: unknown): boolean {
  return isDiskError(error) && error.isInUse === true;
}

/** Retries a rename or removal while a file is in use. The first attempt starts synchronously. */
export async function retryWhileInUse(
  attempt: () => void | Promise<void>,
  sleep: (ms: number) => Promise<void>,
): Promise<void> {
  for (let retryIndex = 0, waitedMs = 0; ; retryIndex += 1) {
    try {
      return await attempt();
    } catch (error) {
      if (!isFileInUse(error) || waitedMs >= WAIT_MS_MAX) throw error;
    }

    const delayMs = exponentialBackoffMs(retryIndex, BACKOFF);
    await sleep(delayMs);
    waitedMs += delayMs;
  }
}
