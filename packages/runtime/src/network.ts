import type { TlsOptions } from "./tls-options.ts";
import type { TlsServer } from "./tls-server.ts";

/** Opens and accepts byte stream connections. */
export interface Network {
  /** Listens on an address. Port 0 selects a free port, which `Listener.port` reports. */
  listen(address: ListenAddress, accept: Accept): Promise<Listener>;
  /** Opens a connection. Rejects with a `NetworkError`, or with the signal's reason if aborted. */
  connect(address: ConnectAddress, receiver: Receiver): Promise<Connection>;
  /** Returns this machine's canonical host name, or its address if it has none. */
  canonicalHostName(): Promise<string>;
  /** Resolves a host name to IP addresses, or to an empty array if unknown. Never rejects. */
  addressesOf(name: string): Promise<string[]>;
  /** The process's limit on open file descriptors, or Infinity if unknown. */
  readonly descriptorsMax: number;
}

/** The address that a server listens on. */
export interface ListenAddress {
  /** An empty host means all interfaces, and `localhost` both 127.0.0.1 and ::1, if available. */
  readonly host: string;
  readonly port: number;
  /** Maximum number of connections waiting to be accepted. Default: the system's. */
  readonly backlog?: number;
}

/** The address and options of an outgoing connection. */
export interface ConnectAddress {
  readonly host: string;
  readonly port: number;
  /** Maximum time to connect, including the TLS handshake. */
  readonly timeoutMs: number;
  /** How many of the host name's IP addresses to move to the end of their list. Default: 0. */
  readonly rotation?: number | undefined;
  /** Encrypts the connection. */
  readonly tls?: TlsOptions;
  /** Aborts the connection attempt. Has no effect on an established connection. */
  readonly signal?: AbortSignal | undefined;
}

/** Called for each accepted connection. Returns the receiver for its bytes. */
export type Accept = (connection: Connection) => Receiver;

/** A listening server socket. */
export interface Listener {
  readonly host: string;
  readonly port: number;
  /** Stops accepting connections. Existing connections stay open. */
  close(): Promise<void>;
}

/** The callbacks that a connection's owner implements. Calls never overlap. */
export interface Receiver {
  /**
   * Returns the buffer for the next read, typically the unfilled part of a frame. Undefined selects
   * a buffer that all connections share, so that idle connections hold no memory. Called once after
   * each `received`, and the result is used until the next one. A connection's first read always
   * uses the shared buffer.
   */
  receiveInto(): Uint8Array | undefined;
  /**
   * Called with received bytes. They are a view of the start of the `receiveInto` buffer, or of the
   * shared buffer. A view of the shared buffer is valid only during this call.
   */
  received(bytes: Uint8Array): void;
  /**
   * Called when all written bytes have been passed to the operating system, so their buffers can be
   * reused. Follows every write, but only once for writes that were flushed together.
   */
  drained(): void;
  /**
   * The final call for every connection. `error` is undefined after a graceful close or a local
   * `destroy`. If the peer half-closes, queued bytes are sent before the connection is closed.
   */
  closed(error: NetworkError | undefined): void;
}

/** An established TCP or TLS connection. */
export interface Connection {
  /** The file descriptor, or -1 if there is none. */
  readonly descriptor: number;
  readonly remoteHost: string;
  readonly remotePort: number;
  readonly localHost: string;
  readonly localPort: number;
  /** Bytes written but not yet passed to the operating system. */
  readonly queuedBytes: number;
  /**
   * Queues bytes, which must not change until `drained`. Returns false on backpressure, after which
   * the caller should wait for `drained`. Does nothing once the connection has ended.
   */
  write(chunks: readonly Uint8Array[]): boolean;
  /** Suspends `received` calls until `resume`, to apply backpressure. */
  pause(): void;
  /** Resumes reading after `pause`. */
  resume(): void;
  /**
   * Performs the server's TLS handshake on an accepted connection that was paused before its first
   * byte. Resolves to the client's verified certificate (DER), if it presented one. The connection
   * stays paused. Rejects with a `NetworkError`. Simulated connections do not support TLS.
   */
  acceptTls(server: TlsServer): Promise<Uint8Array | undefined>;
  /** Sends the queued bytes, then closes the connection. */
  end(): void;
  /** Closes the connection immediately, and discards queued bytes. */
  destroy(): void;
}

/**
 * A connection failure. `code` is a system error code such as ECONNREFUSED, "TIMEOUT" or "TLS".
 * "TLS" is not retriable: an untrusted certificate, a host name mismatch or a plaintext port.
 */
export class NetworkError extends Error {
  override readonly name = "NetworkError";
  readonly code: string;

  constructor(message: string, options: { code: string; cause?: unknown }) {
    super(message, { cause: options.cause });
    this.code = options.code;
  }
}
