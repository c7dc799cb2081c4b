import { Writer } from "@naru/protocol";
import type { Clock } from "@naru/runtime";

/** Receives the encoded responses of one connection. */
export interface ResponseSink {
  /** Buffers the next chunks of this event-loop iteration. */
  bufferChunks(chunks: Uint8Array[]): void;
  /** Sends all buffered chunks. May be called more than once at the end of an iteration. */
  send(): void;
}

/**
 * The response encoder shared by all connections. It coalesces each connection's responses into one
 * socket write at the end of the event-loop iteration, because one write per response costs up to
 * sixty times as much.
 */
export class ResponseWriter {
  readonly #clock: Clock;
  readonly #writer = new Writer();
  /**
   * The connections with responses in this iteration. Not a Map, because V8 links a cleared Map's
   * old table to the new one, which retains the entries until the next full garbage collection.
   */
  #pendingSinks: ResponseSink[] = [];
  /** The connection whose responses are still in the writer's buffer. */
  #owner: ResponseSink | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Writes one frame for `sink` and returns its length. If `write` throws, the frame is discarded
   * and the error is rethrown.
   */
  frame(sink: ResponseSink, write: (writer: Writer) => void): number {
    const writer = this.#writer;
    if (this.#owner !== sink) {
      this.#flushToOwner();
      this.#setOwner(sink);
    }
    const before = writer.size;
    const frameStart = writer.beginFrame();
    try {
      write(writer);
      writer.endFrame(frameStart);
    } catch (error) {
      // This also discards the connection's earlier responses in the buffer, which is acceptable
      // because the connection is about to be closed.
      writer.reset();
      throw error;
    }
    return writer.size - before;
  }

  /** Discards the responses of a closed connection. */
  drop(sink: ResponseSink): void {
    if (this.#owner !== sink) return;
    this.#writer.reset();
    this.#owner = undefined;
  }

  #setOwner(sink: ResponseSink): void {
    this.#owner = sink;
    if (this.#pendingSinks.length === 0) this.#clock.atEndOfTurn(this.#sendAll);
    this.#pendingSinks.push(sink);
  }

  #flushToOwner(): void {
    this.#owner?.bufferChunks(this.#writer.finish());
    this.#owner = undefined;
  }

  readonly #sendAll = (): void => {
    this.#flushToOwner();
    const sinks = this.#pendingSinks;
    this.#pendingSinks = [];
    for (const sink of sinks) sink.send();
  };
}
