import { exponentialBackoffMs, messageOf, type Clock, type Logger } from "@naru/runtime";

export interface KeySetOptions<Keys> {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Fetches and parses the issuer's keys. Must have a timeout. */
  readonly load: () => Promise<Keys>;
  /** `sasl.oauthbearer.jwks.endpoint.refresh.ms`, followed by the retry backoff settings. */
  readonly refreshMs: number;
  readonly backoffMs: number;
  readonly backoffMaxMs: number;
}

const UNKNOWN_KEY_INTERVAL_MS = 30_000;
/** How long cached keys stay valid while the issuer is unreachable. */
const AGE_MS_MAX = 86_400_000;

/** Caches an issuer's JWKS. Authentications refresh it on demand, one request at a time. */
export class KeySet<Keys> {
  readonly #options: KeySetOptions<Keys>;
  #keys: Keys | undefined;
  #loadedMs = Number.NEGATIVE_INFINITY;
  #nextRefreshMs = Number.NEGATIVE_INFINITY;
  #unknownKeyMs = Number.NEGATIVE_INFINITY;
  #failureCount = 0;
  #loading: Promise<void> | undefined;

  constructor(options: KeySetOptions<Keys>) {
    this.#options = options;
  }

  /** Returns the keys, refreshing them if due. Returns undefined if none are still valid. */
  async current(): Promise<Keys | undefined> {
    if (this.#options.clock.monotonicMs() >= this.#nextRefreshMs) {
      const loading = this.#refresh();
      // After a failed refresh, use the cached keys instead of waiting for the issuer again.
      if (this.#failureCount === 0 || this.#unexpiredKeys() === undefined) await loading;
    }
    return this.#unexpiredKeys();
  }

  /** Refreshes the keys after an unknown key id. Rate-limited, since any client can send one. */
  async refreshForUnknownKey(): Promise<Keys | undefined> {
    const nowMs = this.#options.clock.monotonicMs();
    if (nowMs - this.#unknownKeyMs >= UNKNOWN_KEY_INTERVAL_MS) {
      this.#unknownKeyMs = nowMs;
      void this.#refresh();
    }
    await this.#loading;
    return this.#unexpiredKeys();
  }

  #unexpiredKeys(): Keys | undefined {
    return this.#options.clock.monotonicMs() - this.#loadedMs <= AGE_MS_MAX
      ? this.#keys
      : undefined;
  }

  #refresh(): Promise<void> {
    return (this.#loading ??= this.#load().finally(() => {
      this.#loading = undefined;
    }));
  }

  async #load(): Promise<void> {
    const { clock, logger, load, refreshMs, backoffMs, backoffMaxMs } = this.#options;
    try {
      this.#keys = await load();
      this.#loadedMs = clock.monotonicMs();
      this.#nextRefreshMs = this.#loadedMs + Math.min(refreshMs, AGE_MS_MAX);
      this.#failureCount = 0;
    } catch (error) {
      const consequence =
        this.#unexpiredKeys() === undefined
          ? "All tokens are rejected"
          : "The cached keys remain in use for up to one day";
      if (this.#failureCount === 0)
        logger.error(
          `Could not load keys from sasl.oauthbearer.jwks.endpoint.url: ${messageOf(error)}. ${consequence}.`,
        );

      this.#nextRefreshMs =
        clock.monotonicMs() +
        exponentialBackoffMs(this.#failureCount, { initialMs: backoffMs, maxMs: backoffMaxMs });
      this.#failureCount += 1;
    }
  }
}
