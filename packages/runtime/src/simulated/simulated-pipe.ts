import type { Clock } from "../clock.ts";
import type { Random } from "../random.ts";

/** Maximum bytes in flight or unread in one direction. Models the send and receive buffers. */
const WINDOW_BYTES = 262_144;
const CHUNK_BYTES_MAX = 65_536;

export interface PipeOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly latencyMsMax: number;
  /** Returns whether this direction is blocked. */
  readonly isBlocked: () => boolean;
  /** Returns the number of bytes consumed. The rest is delivered later. */
  readonly deliver: (bytes: Uint8Array) => number;
  readonly onEnded: () => void;
  /** Called when the end of the stream has been sent. */
  readonly onEndSent: () => void;
  /** Called when all written bytes have left the queue. */
  readonly onDrained: () => void;
}

/**
 * One direction of a connection. Bytes arrive in order, after a delay and in different chunks.
 *
 *   write -> queue (the writer's memory) -> wire (copied, with an arrival time) -> deliver
 */
export class SimulatedPipe {
  readonly #options: PipeOptions;
  readonly #queue: Uint8Array[] = [];
  readonly #inFlight: { bytes: Uint8Array; readonly arriveMs: number }[] = [];
  #queuedBytes = 0;
  #inFlightBytes = 0;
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
  get isEndSent(): boolean {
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
    this.#defer(this.#deliverDue);
  }

  /** Resumes delivery after the link is unblocked. */
  resumeDelivery(): void {
    this.#defer(this.#deliverDue);
  }

  /** Discards the bytes that have not been sent yet. */
  dropQueue(): void {
    this.#queue.length = 0;
    this.#queuedBytes = 0;
  }

  /** Discards all bytes, and stops delivery permanently. */
  break(): void {
    this.#isBroken = true;
    this.#inFlight.length = 0;
    this.dropQueue();
  }

  readonly #send = (): void => {
    if (this.#isBroken) return;

    const hadQueue = this.#queuedBytes > 0;
    while (this.#queue.length > 0 && this.#inFlightBytes < WINDOW_BYTES) {
      const first = this.#queue[0]!;
      // Copy as late as possible, to expose a writer that modifies its buffer too early.
      const bytes = new Uint8Array(first.subarray(0, this.#randomChunkBytes()));
      if (bytes.byteLength === first.byteLength) this.#queue.shift();
      else this.#queue[0] = first.subarray(bytes.byteLength);
      this.#queuedBytes -= bytes.byteLength;
      this.#inFlightBytes += bytes.byteLength;
      this.#transmit(bytes);
    }

    if (this.#queue.length > 0) return;
    if (hadQueue) this.#options.onDrained();
    if (this.#end === "queued" && !this.#isBroken) {
      this.#end = "sent";
      this.#transmit(new Uint8Array(0));
      this.#options.onEndSent();
    }
  };

  #transmit(bytes: Uint8Array): void {
    const { clock, random, latencyMsMax } = this.#options;
    const nowMs = clock.monotonicMs();
    const arriveMs = Math.max(this.#lastArriveMs, nowMs + random.next() * latencyMsMax);
    this.#lastArriveMs = arriveMs;
    this.#inFlight.push({ bytes, arriveMs });
    clock.schedule(arriveMs - nowMs, this.#deliverDue);
  }

  readonly #deliverDue = (): void => {
    const { clock, isBlocked, deliver, onEnded } = this.#options;
    if (this.#isBroken || this.#isPaused || isBlocked()) return;
    const first = this.#inFlight[0];
    // The tolerance absorbs floating-point rounding in the arrival time.
    if (first === undefined || first.arriveMs > clock.monotonicMs() + 1e-6) return;

    if (first.bytes.byteLength > 0) {
      const takenBytes = deliver(first.bytes);
      this.#inFlightBytes -= takenBytes;
      first.bytes = first.bytes.subarray(takenBytes);
      if (first.bytes.byteLength === 0) this.#inFlight.shift();
      // Several chunks may be due after a block. Deliver each in its own event.
      if (this.#inFlight.length > 0) this.#defer(this.#deliverDue);
      if (this.#queue.length > 0) this.#defer(this.#send);
      return;
    }

    this.#inFlight.shift();
    this.#end = "arrived";
    onEnded();
  };

  #defer(action: () => void): void {
    this.#options.clock.schedule(0, action);
  }

  /** Returns a random chunk size, sometimes only a few bytes, so that frames split anywhere. */
  #randomChunkBytes(): number {
    const { random } = this.#options;
    const isTiny = random.integer(8) === 0;
    return 1 + random.integer(isTiny ? 16 : CHUNK_BYTES_MAX);
  }
}
