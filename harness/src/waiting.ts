import * as timers from "node:timers/promises";

/**
 * Polls `attempt` until it returns a value other than `undefined` or `false`. Throws at the
 * timeout, with the last error as cause.
 */
export async function until<T>(
  description: string,
  limitMs: number,
  attempt: () => Promise<T | false | undefined> | T | false | undefined,
  { intervalMs = 25 } = {},
): Promise<T> {
  const endMs = performance.now() + limitMs;
  for (;;) {
    let cause: unknown;
    try {
      const found = await attempt();
      if (found !== undefined && found !== false) return found;
    } catch (error) {
      if (error instanceof PermanentError) throw error;
      cause = error;
    }
    if (performance.now() > endMs) {
      throw new Error(`${description}: not seen within ${limitMs} ms.`, { cause });
    }
    await timers.setTimeout(intervalMs);
  }
}

/** Makes `until` fail immediately, because the condition can no longer become true. */
export class PermanentError extends Error {}

/** Returns the result of `promise`, or throws at the timeout. */
export async function within<T>(
  description: string,
  limitMs: number,
  promise: Promise<T>,
): Promise<T> {
  const { promise: timeout, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(() => {
    reject(new Error(`${description}: not done within ${limitMs} ms.`));
  }, limitMs);
  try {
    return await Promise.race([promise, timeout]);
  } finally {
    clearTimeout(timer);
  }
}

/** Repeats assertions until they pass. It polls slowly, to leave the CPU to the brokers. */
export async function untilPasses(
  description: string,
  limitMs: number,
  assertions: () => unknown,
): Promise<void> {
  const attempt = async (): Promise<true> => {
    await assertions();
    return true;
  };
  await until(description, limitMs, attempt, { intervalMs: 200 });
}
