import { messageOf, type Clock, type Logger } from "@naru/runtime";

/** Minimum time between a failed background refresh and the next one. */
const RETRY_BACKOFF_MS = 10_000;

/** A token or credentials, with the wall-clock times at which to replace them. */
export interface Expiring<Value> {
  readonly value: Value;
  readonly refreshAtMs: number;
  readonly expiresAtMs: number;
}

export interface ValueSource<Value> {
  /** The value's name in log messages. */
  readonly name: string;
  /** A value this close to its expiry may be rejected, so callers wait for a new one. */
  readonly expiryMarginMs: number;
  fetch(clock: Clock): Promise<Expiring<Value>>;
}

/**
 * Shares a value between connections. A call after the refresh time returns the cached value, and
 * starts a refresh in the background. If a refresh fails, the old value is used until it expires.
 */
export function cachedValue<Value>(
  source: ValueSource<Value>,
): (clock: Clock, logger?: Logger) => Promise<Value> {
  let current: Expiring<Value> | undefined;
  /** The request that waiting callers share. They never join a background one, which may hang. */
  let pending: Promise<Value> | undefined;
  /** The value for which a background refresh is in flight. */
  let refreshing: Expiring<Value> | undefined;
  let retryAtMs = Number.NEGATIVE_INFINITY;

  const refresh = async (clock: Clock, logger?: Logger): Promise<Value> => {
    try {
      current = await source.fetch(clock);
    } catch (error) {
      retryAtMs = clock.nowMs() + RETRY_BACKOFF_MS;
      if (current === undefined || clock.nowMs() >= current.expiresAtMs) throw error;

      const seconds = Math.ceil((current.expiresAtMs - clock.nowMs()) / 1_000);
      logger?.warn(
        `Could not refresh ${source.name} (valid for another ${seconds} s): ${messageOf(error)}`,
      );
    }
    return current.value;
  };

  return async (clock, logger) => {
    const nowMs = clock.nowMs();
    if (current !== undefined && nowMs < current.refreshAtMs) return current.value;

    if (current === undefined || nowMs >= current.expiresAtMs - source.expiryMarginMs) {
      pending ??= refresh(clock, logger).finally(() => (pending = undefined));
      return pending;
    }

    if (refreshing !== current && nowMs >= retryAtMs) {
      refreshing = current;
      refresh(clock, logger)
        .finally(() => (refreshing = undefined))
        // The value has expired meanwhile, so the next caller gets the error of its own request.
        .catch(() => {});
    }
    return current.value;
  };
}
