/** Maximum size of the reused buffer. It exceeds the default `replica.fetch.response.max.bytes`. */
const REUSED_BYTES_MAX = 16_777_216;

/**
 * A reusable buffer for one fetcher's responses, which it handles one at a time. Allocating a
 * buffer per response would make V8 run a full garbage collection for every 64 MB replicated.
 */
export class ResponseBuffer {
  #buffer = new Uint8Array();

  /** Returns memory of this size, and invalidates the previous response. */
  readonly allocate = (bytes: number): Uint8Array => {
    if (bytes > REUSED_BYTES_MAX) return new Uint8Array(bytes);
    if (bytes > this.#buffer.length)
      this.#buffer = new Uint8Array(2 ** Math.ceil(Math.log2(bytes)));
    return this.#buffer.subarray(0, bytes);
  };

  /** Frees the memory of an idle fetcher. */
  release(): void {
    this.#buffer = new Uint8Array();
  }
}
