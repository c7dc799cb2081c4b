import type { BrokerConnection } from "@naru/connection";

/** One connection for many callers. It is opened on demand, and reopened after it closes. */
export class SharedConnection {
  readonly #connect: (signal: AbortSignal) => Promise<BrokerConnection>;
  readonly #stop = new AbortController();
  #connection: BrokerConnection | undefined;
  #opening: Promise<BrokerConnection> | undefined;

  constructor(connect: (signal: AbortSignal) => Promise<BrokerConnection>) {
    this.#connect = connect;
  }

  /** Returns the open connection. Concurrent callers share one connection attempt. */
  async get(): Promise<BrokerConnection> {
    this.#stop.signal.throwIfAborted();
    if (this.#connection?.isOpen === true) return this.#connection;
    this.#opening ??= this.#open().finally(() => {
      this.#opening = undefined;
    });
    return this.#opening;
  }

  /** Closes the connection unless a request is in flight. The next caller opens a new one. */
  disconnectIfIdle(): void {
    if (this.#connection?.isIdle === true) this.#connection.close();
  }

  /** Fails the in-flight requests and all later ones. */
  close(): void {
    this.#stop.abort();
    this.#connection?.close();
  }

  async #open(): Promise<BrokerConnection> {
    const { signal } = this.#stop;
    this.#connection = await this.#connect(signal);
    if (signal.aborted) this.#connection.close();
    return this.#connection;
  }
}
