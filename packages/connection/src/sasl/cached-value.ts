import type { Clock } from "@naru/runtime";

/** A token or credentials, with the wall-clock times at which to replace them. */
export interface Expiring<Value> {
  readonly value: Value;
  readonly refreshAtMs: number;
  readonly expiresAtMs: number;
}

/**
 * Shares a value between connections until its refresh time. Concurrent callers share one request.
 * If a refresh fails, the old value is used until it expires.
 */
export function cachedValue<Value>(
  fetchValue: (clock: Clock) => Promise<Expiring<Value>>,
): (clock: Clock) => Promise<Value> {
  let current: Expiring<Value> | undefined;
  let pending: Promise<Expiring<Value>> | undefined;
  return async (clock) => {
    if (current !== undefined && clock.nowMs() < current.refreshAtMs) return current.value;
    pending ??= fetchValue(clock).finally(() => (pending = undefined));
    try {
      current = await pending;
    } catch (error) {
      if (current === undefined || clock.nowMs() >= current.expiresAtMs) throw error;
    }
    return current.value;
  };
}
