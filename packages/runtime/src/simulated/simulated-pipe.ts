import type { Clock } from "../clock.ts";
import type { Random } from "../random.ts";

/** Maximum bytes in flight or unread in one direction. Models the send and receive buffers. */
const WINDOW_BYTES = 262_144;
const PIECE_BYTES_MAX = 65_536;

export interface PipeOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly latencyMsMax: number;
  /** Returns whether this direction is blocked. */
  readonly isBlocked: () => boolean;
  /** Returns the number of bytes consumed. The rest is delivered later. */
  readonly deliver: (bytes: Uint8Array) => number;
  readonly ended: () => void;
  /** Called when the end of the stream has been sent. */
  readonly endSent: () => void;
  /** Called when all written bytes have left the queue. */
  readonly drained: () => void;
}

/**
 * One direction of a connection. Bytes arrive in order, after a delay and in different chunks.
 *
 *   write -> queue (the writer's memory) -> wire (copied, with an arrival time) -> deliver
 */
export class SimulatedPipe {
  readonly #options: PipeOptions;
  readonly #queue: Uint8Array[] = [];
  readonly #wire: { bytes: Uint8Array; readonly arriveMs: number }[] = [];
  #queuedBytes = 0;
  #wireBytes = 0;
  #lastArriveMs = 0;
  /** The end of the stream: "queued", in flight ("sent") or delivered ("arrived"). */
  #end: "none" | "queued" | "sent" | "arrived" = "none";
  #isPaused = false;
  #isBroken = false;

  constructor(options: PipeOptions) {
    this.#options = options;
  }

  get queuedBytes(): number {
    return this.#queuedBytes;
  }

  get hasEnd(): boolean {
    return this.#end !== "none";
  }

  /** Whether the end of the stream has been sent, so that the writer is finished. */
  get isSent(): boolean {
    return this.#end === "sent" || this.#end === "arrived";
  }

  write(chunks: readonly Uint8Array[]): void {
    if (this.#end !== "none" || this.#isBroken) return;
    for (const chunk of chunks) {
      if (chunk.byteLength === 0) continue;
      this.#queue.push(chunk);
      this.#queuedBytes += chunk.byteLength;
    }
    this.#defer(this.#send);
  }

  end(): void {
    if (this.#end !== "none") return;
    this.#end = "queued";
    this.#defer(this.#send);
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    this.#defer(this.#arrive);
  }

  /** Resumes delivery after the link is unblocked. */
  unblocked(): void {
    this.#defer(this.#arrive);
  }

  /** Discards the bytes that have not been sent yet. */
  dropQueue(): void {
    this.#queue.length = 0;
    this.#queuedBytes = 0;
  }

  /** Discards all bytes, and stops delivery permanently. */
  break(): void {
    this.#isBroken = true;
    this.#wire.length = 0;
    this.dropQueue();
  }

  readonly #send = (): void => {
    if (this.#isBroken) return;

    const hadQueue = this.#queuedBytes > 0;
    while (this.#queue.length > 0 && this.#wireBytes < WINDOW_BYTES) {
      const first = this.#queue[0]!;
      // Copy as late as possible, to expose a writer that modifies its buffer too early.
      const bytes = new Uint8Array(first.subarray(0, this.#pieceBytes()));
      if (bytes.byteLength === first.byteLength) this.#queue.shift();
      else this.#queue[0] = first.subarray(bytes.byteLength);
      this.#queuedBytes -= bytes.byteLength;
      this.#wireBytes += bytes.byteLength;
      this.#transmit(bytes);
    }

    if (this.#queue.length > 0) return;
    if (hadQueue) this.#options.drained();
    if (this.#end === "queued" && !this.#isBroken) {
      this.#end = "sent";
      this.#transmit(new Uint8Array(0));
      this.#options.endSent();
    }
  };

  #transmit(bytes: Uint8Array): void {
    const { clock, random, latencyMsMax } = this.#options;
    const nowMs = clock.monotonicMs();
    const arriveMs = Math.max(this.#lastArriveMs, nowMs + random.next() * latencyMsMax);
    this.#lastArriveMs = arriveMs;
    this.#wire.push({ bytes, arriveMs });
    clock.schedule(arriveMs - nowMs, this.#arrive);
  }

  readonly #arrive = (): void => {
    const { clock, isBlocked, deliver, ended } = this.#options;
    if (this.#isBroken || this.#isPaused || isBlocked()) return;
    const first = this.#wire[0];
    // The tolerance absorbs floating-point rounding in the arrival time.
    if (first === undefined || first.arriveMs > clock.monotonicMs() + 1e-6) return;

    if (first.bytes.byteLength > 0) {
      const takenBytes = deliver(first.bytes);
      this.#wireBytes -= takenBytes;
      first.bytes = first.bytes.subarray(takenBytes);
      if (first.bytes.byteLength === 0) this.#wire.shift();
      // Several chunks may be due after a block. Deliver each in its own event.
      if (this.#wire.length > 0) this.#defer(this.#arrive);
      if (this.#queue.length > 0) this.#defer(this.#send);
      return;
    }

    this.#wire.shift();
    this.#end = "arrived";
    ended();
  };

  #defer(action: () => void): void {
    this.#options.clock.schedule(0, action);
  }

  /** Returns a random chunk size, sometimes only a few bytes, so that frames split anywhere. */
  #pieceBytes(): number {
    const { random } = this.#options;
    const isTiny = random.integer(8) === 0;
    return 1 + random.integer(isTiny ? 16 : PIECE_BYTES_MAX);
  }
}
