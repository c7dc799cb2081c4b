import type * as net from "node:net";

import type { Connection, NetworkError, Receiver } from "../network.ts";
import type { TlsServer } from "../tls-server.ts";
import { toNetworkError } from "./network-failure.ts";
import { descriptorOf } from "./descriptors.ts";
import type { NodeTlsServer } from "./node-tls-server.ts";
import { readTlsInPlace } from "./read-tls-in-place.ts";
import { sharedReceiveBuffer } from "./shared-receive-buffer.ts";

/** Smaller chunks are concatenated, because a vectored write of many small chunks is slower. */
const SMALL_CHUNK_BYTES = 512;

/** Implements `Connection` with a Node socket. */
export class NodeConnection implements Connection {
  readonly descriptor: number;
  readonly remoteHost: string;
  readonly remotePort: number;
  readonly localHost: string;
  readonly localPort: number;
  /** After `acceptTls`, the TLS socket that wraps the original one. */
  #socket: net.Socket;
  #receiver: Receiver | undefined;
  #error: NetworkError | undefined;
  #isPaused = false;

  constructor(socket: net.Socket) {
    this.#socket = socket;
    this.descriptor = descriptorOf(socket);
    // The addresses are undefined if the peer has already disconnected.
    this.remoteHost = unmapIpv4Address(socket.remoteAddress ?? "unknown");
    this.remotePort = socket.remotePort ?? 0;
    this.localHost = unmapIpv4Address(socket.localAddress ?? "unknown");
    this.localPort = socket.localPort ?? 0;
  }

  get queuedBytes(): number {
    return this.#socket.writableLength;
  }

  /** Starts delivering events to the receiver. */
  start(receiver: Receiver): void {
    this.#receiver = receiver;
    this.#socket.on("error", (error) => {
      const description = `connection to ${this.remoteHost}:${this.remotePort}`;
      this.#error = toNetworkError(description, error, { isEstablished: true });
    });
    this.#socket.once("close", () => receiver.closed(this.#error));
    // With `onread` there is no 'data' listener, so this only lets the 'end' event through.
    if (!this.#isPaused) this.#socket.resume();
  }

  /**
   * Returns the buffer for the next read. It is the shared one unless the receiver supplies one.
   */
  readonly nextBuffer = (): Uint8Array => this.#receiver?.receiveInto() ?? sharedReceiveBuffer;

  /** Handles bytes that were read into the start of the buffer from `nextBuffer`. */
  readonly onRead = (length: number, buffer: Uint8Array): void => {
    this.#receiver?.received(buffer.subarray(0, length));
  };

  /** Handles bytes in a foreign buffer, for sockets that cannot read into `nextBuffer`. */
  readonly onData = (bytes: Uint8Array): void => {
    let rest = bytes;
    while (rest.byteLength > 0 && !this.#socket.destroyed) {
      const target = this.#receiver?.receiveInto();
      const part = rest.subarray(0, target?.byteLength ?? rest.byteLength);
      rest = rest.subarray(part.byteLength);
      target?.set(part);
      this.#receiver?.received(target?.subarray(0, part.byteLength) ?? part);
    }
  };

  write(chunks: readonly Uint8Array[]): boolean {
    const socket = this.#socket;
    if (!socket.writable) return false;
    if (chunks.length === 1 && chunks[0]!.byteLength > 0)
      return socket.write(chunks[0]!, this.#onWritten);
    const pieces = joinSmallChunks(chunks);
    if (pieces.length === 0) return true;
    const last = pieces.pop()!;
    socket.cork();
    for (const piece of pieces) socket.write(piece);
    const canWriteMore = socket.write(last, this.#onWritten);
    socket.uncork();
    return canWriteMore;
  }

  readonly #onWritten = (error?: Error | null): void => {
    // `closed` reports a failed write, including one that was still queued at the close.
    const isSent = error === undefined || error === null;
    if (isSent && this.#socket.writableLength === 0) this.#receiver?.drained();
  };

  async acceptTls(server: TlsServer): Promise<Uint8Array | undefined> {
    // Closing the TLS socket closes the original one, whose listener notifies the receiver.
    const { socket, certificate } = await (server as NodeTlsServer).accept(this.#socket);
    // Bytes that arrived with the handshake are buffered in the stream. Deliver them first.
    const switchToInPlaceReads = (): void => {
      if (this.#isPaused || socket.readableLength > 0) return;
      readTlsInPlace(socket.off("data", switchToInPlaceReads), this.onData);
    };
    this.#socket = socket.pause().on("data", this.onData).on("data", switchToInPlaceReads);
    // The peer's close can arrive in the same read as its last requests, which need responses.
    socket.allowHalfOpen = true;
    socket.once("end", () => this.#endIfPeerEnded());
    return certificate;
  }

  #endIfPeerEnded(): void {
    if (!this.#isPaused && this.#socket.readableEnded) this.#socket.end();
  }

  pause(): void {
    this.#isPaused = true;
    this.#socket.pause();
  }

  resume(): void {
    this.#isPaused = false;
    this.#socket.resume();
    this.#endIfPeerEnded();
  }

  end(): void {
    this.#socket.end();
  }

  destroy(): void {
    this.#socket.destroy();
  }
}

/** Concatenates adjacent small chunks. */
function joinSmallChunks(chunks: readonly Uint8Array[]): Uint8Array[] {
  const pieces: Uint8Array[] = [];
  for (let at = 0; at < chunks.length;) {
    let end = at;
    let bytes = 0;
    while (end < chunks.length && chunks[end]!.byteLength < SMALL_CHUNK_BYTES) {
      bytes += chunks[end]!.byteLength;
      end += 1;
    }
    if (end - at < 2) {
      if (chunks[at]!.byteLength > 0) pieces.push(chunks[at]!);
      at += 1;
      continue;
    }

    const piece = Buffer.allocUnsafe(bytes);
    for (let to = 0; at < end; at += 1) {
      piece.set(chunks[at]!, to);
      to += chunks[at]!.byteLength;
    }
    if (bytes > 0) pieces.push(piece);
  }

  return pieces;
}

/** Strips the IPv4-mapped IPv6 prefix, so that IPv4 addresses appear as in Kafka. */
function unmapIpv4Address(address: string): string {
  return address.startsWith("::ffff:") ? address.slice("::ffff:".length) : address;
}
