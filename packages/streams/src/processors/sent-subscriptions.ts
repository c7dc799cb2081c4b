import type { Bytes } from "../bytes/bytes.ts";

/** A task tracks at least this many recently updated rows, and at most twice as many. */
const GENERATION_ROW_COUNT = 50_000;

/** The latest subscription of a left row. */
export interface SentSubscription {
  readonly hash: Bytes | null;
  /** Whether it gets a response even if the foreign row is missing. */
  isResponseCertain: boolean;
  /** The checksum of the last accepted response. */
  checksum?: number | undefined;
  /** The highest timestamp of the accepted responses and of the resubscription. */
  timestamp: number;
  /** Whether it was sent again, so that one response may repeat the previous one. */
  mayRepeat: boolean;
}

/** The subscriptions that a task of a foreign-key join has recently sent, by primary key. */
export class SentSubscriptions {
  #recent = new Map<Bytes, SentSubscription>();
  #older = new Map<Bytes, SentSubscription>();
  readonly #pinned = new Map<Bytes, SentSubscription>();

  get(key: Bytes): SentSubscription | undefined {
    return this.#pinned.get(key) ?? this.#recent.get(key) ?? this.#older.get(key);
  }

  set(key: Bytes, subscription: SentSubscription): void {
    if (this.#recent.size >= GENERATION_ROW_COUNT) {
      this.#older = this.#recent;
      this.#recent = new Map();
    }

    this.#pinned.delete(key);
    this.#recent.set(key, subscription);
  }

  /** Keeps a subscription from eviction until the row's next `set`. */
  pin(key: Bytes, subscription: SentSubscription): void {
    this.#pinned.set(key, subscription);
  }
}
