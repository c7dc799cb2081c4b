import type { Connection } from "@naru/runtime";

import type { ResponseWriter } from "./response-writer.ts";
import type { InFlightRequest } from "./in-flight-request.ts";

/**
 * The responses of one connection that are not sent yet.
 *
 *   written in this turn  ->  queued in the socket  ->  handed to the operating system
 *          (turn)                  (queued)
 *
 * Callbacks of `onSent` follow the bytes of their response through the same two stages.
 */
export class Outbox {
  readonly #connection: Connection;
  readonly #writer: ResponseWriter;
  #turnChunks: Uint8Array[] | undefined;
  #turnBytes = 0;
  #turnCallbacks: (() => void)[] = [];
  #queuedBytes = 0;
  #queuedCallbacks: (() => void)[] = [];
  #isOver = false;

  constructor(connection: Connection, writer: ResponseWriter) {
    this.#connection = connection;
    this.#writer = writer;
  }

  /** Bytes of responses that the peer has not taken. */
  get unsentBytes(): number {
    return this.#turnBytes + this.#queuedBytes;
  }

  /** Writes one response and returns its length; throws what `write` throws. */
  add(request: InFlightRequest, write: Parameters<ResponseWriter["frame"]>[1]): number {
    const bytes = this.#writer.frame(this, write);
    this.#turnBytes += bytes;
    for (const callback of request.takeSentCallbacks()) this.#turnCallbacks.push(callback);
    return bytes;
  }

  keep(chunks: Uint8Array[]): void {
    if (this.#turnChunks === undefined) this.#turnChunks = chunks;
    else this.#turnChunks.push(...chunks);
  }

  /** The end of the turn: everything in one write. */
  send(): void {
    const chunks = this.#turnChunks;
    this.#turnChunks = undefined;
    if (this.#isOver || chunks === undefined || chunks.length === 0) return;
    this.#queuedBytes += this.#turnBytes;
    this.#turnBytes = 0;
    if (this.#turnCallbacks.length > 0) {
      this.#queuedCallbacks.push(...this.#turnCallbacks);
      this.#turnCallbacks = [];
    }
    this.#connection.write(chunks);
  }

  /** All that was queued has been sent. */
  drained(): void {
    this.#queuedBytes = 0;
    const callbacks = this.#queuedCallbacks;
    if (callbacks.length === 0) return;
    this.#queuedCallbacks = [];
    for (const callback of callbacks) callback();
  }

  /** The connection is gone, and with it what was not sent. */
  close(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#writer.drop(this);
    this.#turnBytes = 0;
    const callbacks = this.#turnCallbacks;
    this.#turnCallbacks = [];
    this.drained();
    for (const callback of callbacks) callback();
  }
}
