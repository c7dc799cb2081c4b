/**
 * A running hash of all events of a simulation. Two runs with the same seed must have the same
 * hash. A difference means that some code bypassed the runtime.
 */
export class Trace {
  #low = 0x811c_9dc5;
  #high = 0x1234_5678;
  #count = 0;
  readonly #onEvent: ((event: string) => void) | undefined;

  /** `onEvent` is called for each event. Use it to find where two runs diverge. */
  constructor(onEvent?: (event: string) => void) {
    this.#onEvent = onEvent;
  }

  /** The number of events so far. */
  get count(): number {
    return this.#count;
  }

  /** Adds an event to the hash of the run. */
  note(event: string): void {
    this.#count += 1;
    for (let at = 0; at < event.length; at += 1) {
      const code = event.charCodeAt(at);
      this.#low = Math.imul(this.#low ^ code, 0x0100_0193);
      this.#high = Math.imul(this.#high ^ code, 0x85eb_ca6b) + at;
    }
    this.#high ^= this.#low >>> 15;
    this.#onEvent?.(event);
  }

  /** Returns a hash of the events and their order. */
  hash(): string {
    const word = (value: number) => (value >>> 0).toString(16).padStart(8, "0");
    return word(this.#high) + word(this.#low);
  }
}

/** Returns a short hash of bytes, for use in an event's text. */
export function fingerprint(chunks: readonly Uint8Array[]): string {
  let hash = 0x811c_9dc5;
  for (const chunk of chunks) {
    for (const byte of chunk) hash = Math.imul(hash ^ byte, 0x0100_0193);
  }
  return (hash >>> 0).toString(16);
}
