/** What all connections that have not logged in may hold together. */
const LOGIN_BYTES_MAX = 16 * 1_048_576;

/** A connection that has not logged in. */
export interface Stranger {
  /** Ends the connection, which then holds nothing. */
  refused(reason: string): void;
}

/**
 * Bounds the frames of connections before their login. Beyond the limit the connection that holds
 * most is closed: refusing newcomers would let a few huge frames lock everybody out.
 */
export class LoginMemory {
  readonly #held = new Map<Stranger, number>();
  #totalBytes = 0;

  /** Notes how much a connection holds now; 0 once it has logged in or ended. */
  holds(stranger: Stranger, bytes: number): void {
    this.#note(stranger, bytes);
    while (this.#totalBytes > LOGIN_BYTES_MAX) {
      const [largest, held] = [...this.#held].reduce((a, b) => (b[1] > a[1] ? b : a));
      this.#note(largest, 0);
      largest.refused(
        `holds ${held} bytes before its login, the most of all such connections, which together ` +
          `may hold ${LOGIN_BYTES_MAX}`,
      );
    }
  }

  #note(stranger: Stranger, bytes: number): void {
    this.#totalBytes += bytes - (this.#held.get(stranger) ?? 0);
    if (bytes === 0) this.#held.delete(stranger);
    else this.#held.set(stranger, bytes);
  }
}
