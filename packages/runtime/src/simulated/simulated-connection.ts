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
const POISON_BYTE = 0xdd;

const sharedBuffer = new Uint8Array(SHARED_BYTES).fill(POISON_BYTE);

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
  readonly unregister: (connection: SimulatedConnection) => void;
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
  readonly #outgoing: SimulatedPipe;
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
    this.#outgoing = new SimulatedPipe({
      ...options,
      deliver: (bytes) => this.#requirePeer().receive(bytes),
      onEnded: () => this.#requirePeer().peerEnded(),
      onDrained: () => this.#onDrained(),
      onEndSent: () => this.#closeWhenDone(),
    });
  }

  get queuedBytes(): number {
    return this.#outgoing.queuedBytes;
  }

  joinTo(peer: SimulatedConnection): void {
    this.#peer = peer;
    peer.#peer = this;
  }

  start(receiver: Receiver): void {
    this.#receiver = receiver;
  }

  write(chunks: readonly Uint8Array[]): boolean {
    if (this.#isClosed || this.#outgoing.hasEnd) return false;
    this.#outgoing.write(chunks);
    return this.#outgoing.queuedBytes < QUEUED_BYTES_MAX;
  }

  pause(): void {
    this.#requirePeer().#outgoing.pause();
  }

  resume(): void {
    this.#requirePeer().#outgoing.resume();
  }

  acceptTls(): Promise<never> {
    return Promise.reject(new Error("this network has no TLS"));
  }

  end(): void {
    this.#outgoing.end();
  }

  destroy(): void {
    if (this.#isClosed) return;
    this.#outgoing.dropQueue();
    this.#close(undefined);
    this.#sendReset();
  }

  /** Breaks the connection. Both ends see a reset, and bytes in flight are lost. */
  cut(): void {
    for (const end of [this, this.#requirePeer()]) {
      end.#outgoing.break();
      end.#close(resetError(end));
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
  resumeDelivery(): void {
    this.#outgoing.resumeDelivery();
    if (this.#hasResetToSend) this.#sendReset();
  }

  /** Delivers bytes from the peer. Returns the number of bytes consumed. */
  receive(bytes: Uint8Array): number {
    const receiver = this.#receiver;
    if (this.#isClosed || receiver === undefined) return bytes.byteLength;
    const receiveBuffer = receiver.receiveInto();
    assert(receiveBuffer?.byteLength !== 0, "receiveInto gave a buffer without room");
    const target = receiveBuffer ?? sharedBuffer;
    const receivedBytes = target.subarray(0, Math.min(bytes.byteLength, target.byteLength));
    receivedBytes.set(bytes.subarray(0, receivedBytes.byteLength));
    if (this.#options.trace !== undefined) {
      this.#trace(`received ${receivedBytes.byteLength} ${fingerprint([receivedBytes])}`);
    }
    receiver.received(receivedBytes);
    if (receiveBuffer === undefined) receivedBytes.fill(POISON_BYTE);
    return receivedBytes.byteLength;
  }

  /**
   * Handles the peer's half-close. Like a Node socket, sends the queued bytes and then ends too.
   */
  peerEnded(): void {
    this.#hasPeerEnded = true;
    this.#outgoing.end();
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
    if (this.#hasPeerEnded && this.#outgoing.isEndSent) this.#close(undefined);
  }

  /** Sends a reset. The seed determines whether the bytes in flight are dropped. */
  #sendReset(): void {
    const { clock, random, latencyMsMax, isBlocked } = this.#options;
    const peer = this.#requirePeer();
    if (random.integer(2) === 0) this.#outgoing.break();
    clock.schedule(random.next() * latencyMsMax, () => {
      this.#hasResetToSend = isBlocked();
      if (!this.#hasResetToSend) peer.#close(resetError(peer));
    });
  }

  #close(error: NetworkError | undefined): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    const peer = this.#requirePeer();
    // Until both ends are closed, data or a reset may still be in flight.
    if (peer.#isClosed) for (const end of [this, peer]) end.#options.unregister(end);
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

function resetError(end: SimulatedConnection): NetworkError {
  const endpoint = `${end.remoteHost}:${end.remotePort}`;
  return new NetworkError(`connection to ${endpoint}: reset by the peer.`, { code: "ECONNRESET" });
}
