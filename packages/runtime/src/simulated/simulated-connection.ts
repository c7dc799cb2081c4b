import { assert } from "../assert.ts";
import type { Clock } from "../clock.ts";
import type { Connection, Receiver } from "../network.ts";
import { NetworkError } from "../network.ts";
import type { Random } from "../random.ts";
import { SimulatedPipe } from "./simulated-pipe.ts";
import { fingerprint } from "./trace.ts";
import type { Trace } from "./trace.ts";

const SHARED_BYTES = 65_536;
/** The queue size at which `write` signals backpressure. It is Node's default for sockets. */
const QUEUED_BYTES_MAX = 65_536;
/** Poisons the shared buffer between calls, to expose a receiver that retains a view of it. */
const STALE_BYTE = 0xdd;

const shared = new Uint8Array(SHARED_BYTES).fill(STALE_BYTE);

export interface Address {
  readonly host: string;
  readonly port: number;
}

export interface SimulatedConnectionOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly trace: Trace | undefined;
  readonly latencyMsMax: number;
  readonly local: Address;
  readonly remote: Address;
  /** Returns whether traffic to the peer is blocked. */
  readonly isBlocked: () => boolean;
  readonly forget: (connection: SimulatedConnection) => void;
}

/** One end of a simulated connection. */
export class SimulatedConnection implements Connection {
  readonly descriptor = -1;
  readonly remoteHost: string;
  readonly remotePort: number;
  readonly localPort: number;
  readonly localHost: string;
  readonly #options: SimulatedConnectionOptions;
  /** The outgoing direction. */
  readonly #out: SimulatedPipe;
  #peer: SimulatedConnection | undefined;
  #receiver: Receiver | undefined;
  #isClosed = false;
  #hasPeerEnded = false;
  /** Whether this end has closed while the link is blocked, so that its reset is still pending. */
  #hasResetToSend = false;

  constructor(options: SimulatedConnectionOptions) {
    this.#options = options;
    this.localHost = options.local.host;
    this.localPort = options.local.port;
    this.remoteHost = options.remote.host;
    this.remotePort = options.remote.port;
    this.#out = new SimulatedPipe({
      ...options,
      deliver: (bytes) => this.#requirePeer().receive(bytes),
      ended: () => this.#requirePeer().peerEnded(),
      drained: () => this.#onDrained(),
      endSent: () => this.#closeWhenDone(),
    });
  }

  get queuedBytes(): number {
    return this.#out.queuedBytes;
  }

  joinTo(peer: SimulatedConnection): void {
    this.#peer = peer;
    peer.#peer = this;
  }

  start(receiver: Receiver): void {
    this.#receiver = receiver;
  }

  write(chunks: readonly Uint8Array[]): boolean {
    if (this.#isClosed || this.#out.hasEnd) return false;
    this.#out.write(chunks);
    return this.#out.queuedBytes < QUEUED_BYTES_MAX;
  }

  pause(): void {
    this.#requirePeer().#out.pause();
  }

  resume(): void {
    this.#requirePeer().#out.resume();
  }

  end(): void {
    this.#out.end();
  }

  destroy(): void {
    if (this.#isClosed) return;
    this.#out.dropQueue();
    this.#close(undefined);
    this.#sendReset();
  }

  /** Breaks the connection. Both ends see a reset, and bytes in flight are lost. */
  cut(): void {
    for (const end of [this, this.#requirePeer()]) {
      end.#out.break();
      end.#close(reset(end));
    }
  }

  /**
   * Simulates a crash of this end's machine. Its receiver gets no more calls, and the peer sees a
   * reset.
   */
  abandon(): void {
    this.#receiver = undefined;
    this.destroy();
  }

  /** Resumes delivery after the outgoing link is unblocked. */
  unblocked(): void {
    this.#out.unblocked();
    if (this.#hasResetToSend) this.#sendReset();
  }

  /** Delivers bytes from the peer. Returns the number of bytes consumed. */
  receive(bytes: Uint8Array): number {
    const receiver = this.#receiver;
    if (this.#isClosed || receiver === undefined) return bytes.byteLength;
    const receiveBuffer = receiver.receiveInto();
    assert(receiveBuffer?.byteLength !== 0, "receiveInto gave a buffer without room");
    const target = receiveBuffer ?? shared;
    const landed = target.subarray(0, Math.min(bytes.byteLength, target.byteLength));
    landed.set(bytes.subarray(0, landed.byteLength));
    if (this.#options.trace !== undefined) {
      this.#trace(`received ${landed.byteLength} ${fingerprint([landed])}`);
    }
    receiver.received(landed);
    if (receiveBuffer === undefined) landed.fill(STALE_BYTE);
    return landed.byteLength;
  }

  /**
   * Handles the peer's half-close. Like a Node socket, sends the queued bytes and then ends too.
   */
  peerEnded(): void {
    this.#hasPeerEnded = true;
    this.#out.end();
    this.#closeWhenDone();
  }

  #requirePeer(): SimulatedConnection {
    assert(this.#peer !== undefined, "both ends of a connection are joined before they are used");
    return this.#peer;
  }

  #onDrained(): void {
    if (!this.#isClosed) this.#receiver?.drained();
  }

  #closeWhenDone(): void {
    if (this.#hasPeerEnded && this.#out.isSent) this.#close(undefined);
  }

  /** Sends a reset. The seed determines whether the bytes in flight are dropped. */
  #sendReset(): void {
    const { clock, random, latencyMsMax, isBlocked } = this.#options;
    const peer = this.#requirePeer();
    if (random.integer(2) === 0) this.#out.break();
    clock.schedule(random.next() * latencyMsMax, () => {
      this.#hasResetToSend = isBlocked();
      if (!this.#hasResetToSend) peer.#close(reset(peer));
    });
  }

  #close(error: NetworkError | undefined): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    const peer = this.#requirePeer();
    // Until both ends are closed, data or a reset may still be in flight.
    if (peer.#isClosed) for (const end of [this, peer]) end.#options.forget(end);
    // Deferred, so that `closed` is never called from within one of the owner's calls.
    this.#options.clock.schedule(0, () => {
      this.#trace(`closed ${error?.code ?? "in order"}`);
      this.#receiver?.closed(error);
    });
  }

  #trace(event: string): void {
    const { localHost, localPort, remoteHost, remotePort } = this;
    this.#options.trace?.note(
      `net ${remoteHost}:${remotePort} -> ${localHost}:${localPort} ${event}`,
    );
  }
}

function reset(end: SimulatedConnection): NetworkError {
  const endpoint = `${end.remoteHost}:${end.remotePort}`;
  return new NetworkError(`connection to ${endpoint}: reset by the peer.`, { code: "ECONNRESET" });
}
