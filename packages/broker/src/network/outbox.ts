import type { Connection } from "@naru/runtime";

import type { ResponseWriter } from "./response-writer.ts";
import type { InFlightRequest } from "./in-flight-request.ts";

/**
 * Buffers the unsent responses of one connection.
 *
 *   encoded in this iteration  ->  queued in the socket  ->  passed to the operating system
 *           (#turn*)                   (#queued*)
 *
 * The `onSent` callbacks of a response move through the same two stages as its bytes.
 */
export class Outbox {
  readonly #connection: Connection;
  readonly #writer: ResponseWriter;
  #bufferedChunks: Uint8Array[] | undefined;
  #bufferedBytes = 0;
  #bufferedCallbacks: (() => void)[] = [];
  #queuedBytes = 0;
  #queuedCallbacks: (() => void)[] = [];
  #isClosed = false;

  constructor(connection: Connection, writer: ResponseWriter) {
    this.#connection = connection;
    this.#writer = writer;
  }

  /** Bytes of responses that have not been passed to the operating system. */
  get unsentBytes(): number {
    return this.#bufferedBytes + this.#queuedBytes;
  }

  /** Encodes one response and returns its length. Errors from `write` propagate. */
  add(request: InFlightRequest, write: Parameters<ResponseWriter["frame"]>[1]): number {
    const bytes = this.#writer.frame(this, write);
    this.#bufferedBytes += bytes;
    for (const callback of request.takeSentCallbacks()) this.#bufferedCallbacks.push(callback);
    return bytes;
  }

  bufferChunks(chunks: Uint8Array[]): void {
    if (this.#bufferedChunks === undefined) this.#bufferedChunks = chunks;
    else this.#bufferedChunks.push(...chunks);
  }

  /** Sends the responses of this event-loop iteration in a single write. */
  send(): void {
    const chunks = this.#bufferedChunks;
    this.#bufferedChunks = undefined;
    if (this.#isClosed || chunks === undefined || chunks.length === 0) return;

    this.#queuedBytes += this.#bufferedBytes;
    this.#bufferedBytes = 0;
    if (this.#bufferedCallbacks.length > 0) {
      this.#queuedCallbacks.push(...this.#bufferedCallbacks);
      this.#bufferedCallbacks = [];
    }

    this.#connection.write(chunks);
  }

  /** Called when the socket has sent all queued bytes. */
  onDrain(): void {
    this.#queuedBytes = 0;
    const callbacks = this.#queuedCallbacks;
    if (callbacks.length === 0) return;
    this.#queuedCallbacks = [];
    for (const callback of callbacks) callback();
  }

  /** Discards the unsent responses of a closed connection, and runs their callbacks. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#writer.drop(this);
    this.#bufferedBytes = 0;

    const callbacks = this.#bufferedCallbacks;
    this.#bufferedCallbacks = [];
    this.onDrain();
    for (const callback of callbacks) callback();
  }
}
