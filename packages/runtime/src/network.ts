import type { TlsOptions } from "./tls-options.ts";
import type { TlsServer } from "./tls-server.ts";

/** Byte streams between addresses. */
export interface Network {
  /** Listens. Port 0 takes a free one: see `Listener.port`. */
  listen(address: ListenAddress, accept: Accept): Promise<Listener>;
  /** Connects; rejects with a `NetworkError`, or with the reason of a signal that aborts first. */
  connect(address: ConnectAddress, receiver: Receiver): Promise<Connection>;
  /** The name by which others know this machine; its address when it has no name. */
  canonicalHostName(): Promise<string>;
  /** The IP addresses of a host name; none when it is unknown. Never rejects. */
  addressesOf(name: string): Promise<string[]>;
  /** How many connections and files together the process may have open; Infinity: not known. */
  readonly descriptorsMax: number;
}

export interface ListenAddress {
  /** Empty for all addresses of the machine, those of IPv6 included where it has any. */
  readonly host: string;
  readonly port: number;
  /** How many connections may wait to be accepted; without it the operating system decides. */
  readonly backlog?: number;
}

export interface ConnectAddress {
  readonly host: string;
  readonly port: number;
  /** Until bytes can be sent, the beginning of TLS included. */
  readonly timeoutMs: number;
  /** Encrypts the connection. */
  readonly tls?: TlsOptions;
  /** Gives up connecting. It does nothing to a connection that is open. */
  readonly signal?: AbortSignal | undefined;
}

/** Called for each new connection; what it returns receives the bytes. */
export type Accept = (connection: Connection) => Receiver;

export interface Listener {
  readonly host: string;
  readonly port: number;
  /** Takes no new connections; those that exist stay. */
  close(): Promise<void>;
}

/** The side of a connection that its owner implements. Calls never overlap. */
export interface Receiver {
  /**
   * Where the next bytes should land: the free tail of a frame that is being assembled. undefined
   * lets them land in a buffer that all connections share, so that an idle one holds none. Asked
   * once after each `received`, and the answer stands until the next one; the first bytes of a
   * connection always land in the shared buffer.
   */
  receiveInto(): Uint8Array | undefined;
  /**
   * Bytes that arrived. They lie at the start of what `receiveInto` gave (the same memory), or in
   * the shared buffer, where they are valid only until this call returns.
   */
  received(bytes: Uint8Array): void;
  /**
   * All that had been written has been handed to the operating system, so its buffers may be used
   * again. Comes after every write, once for several that went out together.
   */
  drained(): void;
  /**
   * The last call for each connection that was accepted or connected. `error` is undefined after an
   * orderly end and after our own `destroy`. When the peer ends its half, what is queued is still
   * sent, and then the connection is closed.
   */
  closed(error: NetworkError | undefined): void;
}

export interface Connection {
  /** Its number among the process's open files and connections; -1 where it has none. */
  readonly descriptor: number;
  readonly remoteHost: string;
  readonly remotePort: number;
  readonly localHost: string;
  readonly localPort: number;
  /** Bytes written and not yet handed to the operating system. */
  readonly queuedBytes: number;
  /**
   * Queues bytes. They must not change until `drained`. Returns false when the peer reads more
   * slowly than we write: stop until `drained`. After the end of the connection nothing is sent.
   */
  write(chunks: readonly Uint8Array[]): boolean;
  /** Stops and resumes `received`: back-pressure. */
  pause(): void;
  resume(): void;
  /**
   * Answers the TLS handshake on an accepted connection that was paused before its first byte.
   * Resolves to the client's verified certificate (DER), if it has shown one; the connection stays
   * paused. Rejects with a `NetworkError`. Simulated connections have no TLS.
   */
  acceptTls?(server: TlsServer): Promise<Uint8Array | undefined>;
  /** Sends what is queued, then ends. */
  end(): void;
  /** Ends at once; queued bytes are lost. */
  destroy(): void;
}

/**
 * A connection that failed: `code` is the operating system's (ECONNREFUSED, ECONNRESET, ...) or
 * "TIMEOUT", or "TLS" when no retry helps: an untrusted certificate, another name, no TLS there.
 */
export class NetworkError extends Error {
  override readonly name = "NetworkError";
  readonly code: string;

  constructor(message: string, options: { code: string; cause?: unknown }) {
    super(message, { cause: options.cause });
    this.code = options.code;
  }
}
