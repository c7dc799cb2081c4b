/** Maximum bytes held by all unauthenticated connections together. */
const TOTAL_BYTES_MAX = 16 * 1_048_576;
/** Maximum unauthenticated connections. Each TLS handshake holds buffers besides its frames. */
const CONNECTIONS_MAX = 4_096;

/** A connection that has not authenticated yet. */
export interface UnauthenticatedConnection {
  /** Closes the connection, which releases its memory. */
  reject(reason: string): void;
}

/**
 * Limits the number and memory of unauthenticated connections. Above a limit it closes the oldest
 * or the largest connection, because rejecting new ones would let a flood lock out all clients.
 */
export class UnauthenticatedMemory {
  /** Bytes held by each connection, oldest first. */
  readonly #bytesByConnection = new Map<UnauthenticatedConnection, number>();
  #totalBytes = 0;

  /** Records how many bytes a connection currently holds. */
  recordUsage(connection: UnauthenticatedConnection, bytes: number): void {
    this.#totalBytes += bytes - (this.#bytesByConnection.get(connection) ?? 0);
    this.#bytesByConnection.set(connection, bytes);
    if (this.#bytesByConnection.size > CONNECTIONS_MAX) {
      const oldest = this.#bytesByConnection.keys().next().value!;
      this.release(oldest);
      oldest.reject(`is the oldest of more than ${CONNECTIONS_MAX} unauthenticated connections`);
    }
    while (this.#totalBytes > TOTAL_BYTES_MAX) {
      const [largest, heldBytes] = [...this.#bytesByConnection].reduce((a, b) =>
        b[1] > a[1] ? b : a,
      );
      this.release(largest);
      largest.reject(
        `is using ${heldBytes} bytes, the most of any unauthenticated connection, and their ` +
          `combined limit is ${TOTAL_BYTES_MAX}`,
      );
    }
  }

  /** Called when a connection has authenticated or closed. */
  release(connection: UnauthenticatedConnection): void {
    this.#totalBytes -= this.#bytesByConnection.get(connection) ?? 0;
    this.#bytesByConnection.delete(connection);
  }
}
