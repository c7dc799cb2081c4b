import { Writer } from "@naru/protocol";
import type { Clock } from "@naru/runtime";

/** Where a connection's responses go. */
export interface ResponseSink {
  /** Keeps chunks of this turn, which come in order. */
  keep(chunks: Uint8Array[]): void;
  /** Sends all that it has kept. It may be called several times at the end of one turn. */
  send(): void;
}

/**
 * The writer that all connections share. All responses of a connection within one turn of the event
 * loop are sent by one write at its end: a write for each response costs up to sixty times as much.
 */
export class ResponseWriter {
  readonly #clock: Clock;
  readonly #writer = new Writer();
  /**
   * The connections of this turn. A Map that is emptied at each turn would keep its old contents
   * alive until the next full garbage collection: V8 links each of its tables to the next one.
   */
  #turn: ResponseSink[] = [];
  /** The connection whose responses are in the writer, and not among its chunks yet. */
  #owner: ResponseSink | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Writes one frame for `sink` and returns its length. When `write` throws, nothing of the frame
   * remains, and the error is passed on.
   */
  frame(sink: ResponseSink, write: (writer: Writer) => void): number {
    const writer = this.#writer;
    if (this.#owner !== sink) {
      this.#handOver();
      this.#claim(sink);
    }
    const before = writer.size;
    const mark = writer.beginFrame();
    try {
      write(writer);
      writer.endFrame(mark);
    } catch (error) {
      // Earlier responses in the writer are lost, too. The connection is closed after a broken
      // response anyway.
      writer.reset();
      throw error;
    }
    return writer.size - before;
  }

  /** Drops the responses of a connection that has ended. */
  drop(sink: ResponseSink): void {
    if (this.#owner !== sink) return;
    this.#writer.reset();
    this.#owner = undefined;
  }

  #claim(sink: ResponseSink): void {
    this.#owner = sink;
    if (this.#turn.length === 0) this.#clock.atEndOfTurn(this.#sendAll);
    this.#turn.push(sink);
  }

  #handOver(): void {
    this.#owner?.keep(this.#writer.finish());
    this.#owner = undefined;
  }

  readonly #sendAll = (): void => {
    this.#handOver();
    const turn = this.#turn;
    this.#turn = [];
    for (const sink of turn) sink.send();
  };
}
