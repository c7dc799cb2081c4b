import { isMarkedRetriable, type Clock } from "@naru/runtime";

/** Avoids one request per record with an unknown schema, but still finds a new schema quickly. */
const FAILURE_TTL_MS = 1_000;

/** Caches async lookups. Concurrent callers share one lookup. Evicts the oldest entry when full. */
export class LookupCache<Key, Value> {
  readonly #entries = new Map<Key, Value | Promise<Value>>();
  readonly #clock: Clock;
  readonly #capacity: number;

  constructor(clock: Clock, capacity: number) {
    this.#clock = clock;
    this.#capacity = capacity;
  }

  /** Returns a cached value synchronously, and otherwise the promise of its lookup. */
  get(key: Key, load: (key: Key) => Promise<Value>): Value | Promise<Value> {
    return this.#entries.get(key) ?? this.#load(key, load);
  }

  set(key: Key, entry: Value | Promise<Value>): void {
    if (this.#entries.set(key, entry).size > this.#capacity)
      this.#entries.delete(this.#entries.keys().next().value!);
  }

  clear(): void {
    this.#entries.clear();
  }

  #load(key: Key, load: (key: Key) => Promise<Value>): Promise<Value> {
    const loading = load(key);
    this.set(key, loading);
    loading.then(
      (value) => this.set(key, value),
      (error: unknown) => {
        if (isMarkedRetriable(error)) this.#entries.delete(key);
        else this.#clock.schedule(FAILURE_TTL_MS, () => this.#entries.delete(key));
      },
    );
    return loading;
  }
}
