/** What all connections that have not logged in may hold together. */
const LOGIN_BYTES_MAX = 16 * 1_048_576;
/** How many such connections there may be. Each TLS handshake holds buffers outside its frames. */
const STRANGERS_MAX = 4_096;

/** A connection that has not logged in. */
export interface Stranger {
  /** Ends the connection, which then holds nothing. */
  refused(reason: string): void;
}

/**
 * Bounds connections before their login, and their frames. Beyond a limit the oldest is closed, or
 * the one that holds most: refusing newcomers would let a flood lock everybody out.
 */
export class LoginMemory {
  /** The oldest first. */
  readonly #held = new Map<Stranger, number>();
  #totalBytes = 0;

  /** Notes how much a connection holds now. */
  holds(stranger: Stranger, bytes: number): void {
    this.#totalBytes += bytes - (this.#held.get(stranger) ?? 0);
    this.#held.set(stranger, bytes);
    if (this.#held.size > STRANGERS_MAX) {
      const oldest = this.#held.keys().next().value!;
      this.release(oldest);
      oldest.refused(`is the oldest of more than ${STRANGERS_MAX} that have not logged in`);
    }
    while (this.#totalBytes > LOGIN_BYTES_MAX) {
      const [largest, held] = [...this.#held].reduce((a, b) => (b[1] > a[1] ? b : a));
      this.release(largest);
      largest.refused(
        `holds ${held} bytes before its login, the most of all such connections, which together ` +
          `may hold ${LOGIN_BYTES_MAX}`,
      );
    }
  }

  /** Called when a connection has logged in or ended. */
  release(stranger: Stranger): void {
    this.#totalBytes -= this.#held.get(stranger) ?? 0;
    this.#held.delete(stranger);
  }
}
