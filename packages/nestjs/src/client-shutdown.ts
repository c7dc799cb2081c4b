import type { Kafka, Producer } from "@naru/client";
import { clusterBehind, stopDelivery } from "@naru/client/parts";

const CLOSE_TIMEOUT_MS = 30_000;

/** Stops consumers and flushes producers, and later closes the client, within one timeout. */
export class ClientShutdown {
  readonly #kafka: Kafka;
  #remainingMs: number;
  #hasTimedOut = false;

  constructor(kafka: Kafka, timeoutMs = CLOSE_TIMEOUT_MS) {
    this.#kafka = kafka;
    this.#remainingMs = timeoutMs;
  }

  /** Uses at most half of the timeout, so that a stuck send leaves consumers time to commit. */
  async flush(): Promise<void> {
    if (this.#hasTimedOut) return;

    const { clients, testHooks, runtime, logger } = clusterBehind(this.#kafka);
    const startMs = runtime.clock.monotonicMs();
    const timeout = new AbortController();
    const { signal } = timeout;
    const timeoutMs = this.#remainingMs / 2;
    const timedOut = new Promise<void>((resolve) => {
      signal.addEventListener("abort", () => resolve());
    });
    const timer = testHooks.closeClock.schedule(timeoutMs, () => timeout.abort());
    const keepAlive = runtime.clock.keepAlive();

    const flushProducers = (): Promise<unknown> => {
      const producers = [...clients].filter((each): each is Producer => "flush" in each);
      return Promise.allSettled(producers.map((each) => each.flush({ signal })));
    };

    // A loop may be waiting for a lingering send, and may send again before it ends.
    const loopsEnded = Promise.all(Array.from(clients, stopDelivery));
    await flushProducers();
    if ((await Promise.race([loopsEnded, timedOut])) === undefined) {
      logger.warn(
        `shutdown: a consume loop has not ended after ${timeoutMs} ms, and global modules now ` +
          "shut down. End the loop in onModuleDestroy, or raise clientCloseTimeoutMs.",
      );
    }
    if (!signal.aborted) await flushProducers();

    this.#hasTimedOut = signal.aborted;
    timer.cancel();
    keepAlive.cancel();

    const elapsedMs = Math.round(runtime.clock.monotonicMs() - startMs);
    this.#remainingMs = Math.max(0, this.#remainingMs - elapsedMs);
  }

  close(): Promise<void> {
    return this.#kafka.close({ timeoutMs: this.#remainingMs });
  }
}
