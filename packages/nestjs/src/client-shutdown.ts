import type { Kafka, Producer } from "@naru/client";
import { clusterBehind } from "@naru/client/parts";

const CLOSE_TIMEOUT_MS = 30_000;

/** Flushes a client's producers and later closes the client, within one timeout for both. */
export class ClientShutdown {
  readonly #kafka: Kafka;
  #remainingMs: number;

  constructor(kafka: Kafka, timeoutMs = CLOSE_TIMEOUT_MS) {
    this.#kafka = kafka;
    this.#remainingMs = timeoutMs;
  }

  /** Uses at most half of the timeout, so that a stuck send leaves consumers time to commit. */
  async flush(): Promise<void> {
    const { clients, testHooks, runtime } = clusterBehind(this.#kafka);
    const producers = [...clients].filter((each): each is Producer => "flush" in each);

    const startMs = runtime.clock.monotonicMs();
    const timeout = new AbortController();
    const timer = testHooks.closeClock.schedule(this.#remainingMs / 2, () => timeout.abort());
    const keepAlive = runtime.clock.keepAlive();
    await Promise.allSettled(producers.map((each) => each.flush({ signal: timeout.signal })));
    timer.cancel();
    keepAlive.cancel();

    const elapsedMs = Math.round(runtime.clock.monotonicMs() - startMs);
    this.#remainingMs = Math.max(0, this.#remainingMs - elapsedMs);
  }

  close(): Promise<void> {
    return this.#kafka.close({ timeoutMs: this.#remainingMs });
  }
}
