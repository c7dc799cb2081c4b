import type { Clock, Random } from "@naru/runtime";
import { FetchSession } from "./fetch-session.ts";
import type { FetchedPartition } from "./fetched-partition.ts";

/** A session that is idle for this long may be evicted. Kafka uses the same value. */
const EVICTION_MS = 120_000;

/**
 * The broker's fetch sessions, limited by `max.incremental.fetch.session.cache.slots`. When the
 * cache is full, new clients fall back to full fetch requests without a session.
 */
export class FetchSessionCache {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #slots: number;
  /** Least recently used first. */
  readonly #sessions = new Map<number, FetchSession>();

  constructor(options: { clock: Clock; random: Random; slots: number }) {
    this.#clock = options.clock;
    this.#random = options.random;
    this.#slots = options.slots;
  }

  get size(): number {
    return this.#sessions.size;
  }

  /** Returns a session and marks it as most recently used. */
  use(id: number): FetchSession | undefined {
    const session = this.#sessions.get(id);
    if (session === undefined) return undefined;
    session.lastUsedMs = this.#clock.monotonicMs();
    this.#sessions.delete(id);
    this.#sessions.set(id, session);
    return session;
  }

  remove(id: number): void {
    this.#sessions.get(id)?.activity.close();
    this.#sessions.delete(id);
  }

  /** Creates a session. Returns undefined if the cache is full and nothing can be evicted. */
  create(
    partitions: Map<string, FetchedPartition>,
    usesTopicIds: boolean,
  ): FetchSession | undefined {
    const nowMs = this.#clock.monotonicMs();
    if (this.#sessions.size >= this.#slots && !this.#evictOne(partitions.size, nowMs)) {
      return undefined;
    }
    const session = new FetchSession({ id: this.#freeId(), usesTopicIds, nowMs, partitions });
    this.#sessions.set(session.id, session);
    return session;
  }

  /**
   * Evicts the least recently used session if it is idle, or else an old session with fewer
   * partitions than the new one. Returns whether a session was evicted.
   */
  #evictOne(newSize: number, nowMs: number): boolean {
    for (const oldest of this.#sessions.values()) {
      if (nowMs - oldest.lastUsedMs > EVICTION_MS) {
        this.remove(oldest.id);
        return true;
      }
      break;
    }
    let smallest: FetchSession | undefined;
    for (const session of this.#sessions.values()) {
      if (nowMs - session.createdMs <= EVICTION_MS) continue;
      if (smallest === undefined || session.partitions.size < smallest.partitions.size) {
        smallest = session;
      }
    }
    if (smallest === undefined || smallest.partitions.size >= newSize) return false;
    this.remove(smallest.id);
    return true;
  }

  /**
   * Ids are random, so that an id from before a restart does not match another client's session.
   */
  #freeId(): number {
    for (;;) {
      const id = this.#random.integer(0x7fff_fffe) + 1;
      if (!this.#sessions.has(id)) return id;
    }
  }
}
