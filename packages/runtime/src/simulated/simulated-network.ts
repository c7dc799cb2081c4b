import type { Clock } from "../clock.ts";
import type {
  Accept,
  ConnectAddress,
  Connection,
  ListenAddress,
  Listener,
  Network,
  Receiver,
} from "../network.ts";
import { NetworkError } from "../network.ts";
import type { Random } from "../random.ts";
import { SimulatedConnection } from "./simulated-connection.ts";
import type { Address } from "./simulated-connection.ts";
import type { Trace } from "./trace.ts";

const FIRST_FREE_PORT = 40_000;
/** Host names that refer to the local machine, including the wildcard addresses. */
const localHostNames = new Set(["localhost", "127.0.0.1", "::1", "0.0.0.0", "::", ""]);

/** Options of a `SimulatedNetwork`. */
export interface SimulatedNetworkOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly trace?: Trace;
  /** Maximum one-way latency. Each delivery takes a random time up to this. */
  readonly latencyMsMax?: number;
}

/**
 * A network of named machines. Byte streams can be delayed, split into new chunks, reset, and
 * blocked in one or both directions. Bytes arrive in order within a connection. The seed determines
 * the order across connections.
 */
export class SimulatedNetwork {
  readonly #options: SimulatedNetworkOptions & { readonly latencyMsMax: number };
  readonly #listeners = new Map<string, { readonly port: number; readonly accept: Accept }>();
  readonly #connections = new Set<SimulatedConnection>();
  readonly #blocked = new Set<string>();
  readonly #silencedConnections = new WeakSet<SimulatedConnection>();
  /** Paused machines, which accept connections but do not read. */
  readonly #paused = new Set<string>();
  readonly #unplugged = new Set<string>();
  /** Connection attempts that are waiting for a blocked link. */
  readonly #attempts = new Set<() => void>();
  #nextPort = FIRST_FREE_PORT;

  constructor(options: SimulatedNetworkOptions) {
    this.#options = { latencyMsMax: 2, ...options };
  }

  /** Returns the `Network` of the machine with this name. Every host name resolves to itself. */
  host(name: string): Network {
    return {
      listen: (address, accept) => this.#listen(name, address, accept),
      connect: (address, receiver) => this.#connect(name, address, receiver),
      addressesOf: (host) => Promise.resolve([host]),
      canonicalHostName: () => Promise.resolve(name),
      descriptorsMax: Number.POSITIVE_INFINITY,
    };
  }

  /** Blocks traffic from one machine to another, in that direction only. */
  block(from: string, to: string): void {
    this.#options.trace?.note(`net block ${from} ${to}`);
    this.#blocked.add(linkKey(from, to));
  }

  /** Blocks traffic between two groups of machines in both directions. */
  partition(sideA: readonly string[], sideB: readonly string[]): void {
    for (const a of sideA) {
      for (const b of sideB) {
        this.block(a, b);
        this.block(b, a);
      }
    }
  }

  /** Unblocks all links. Blocked bytes are delivered, as TCP would retransmit them. */
  heal(): void {
    this.#options.trace?.note("net heal");
    this.#blocked.clear();
    this.#resumeDelivery();
  }

  /** Stops a machine from reading until `resume`. */
  pause(host: string): void {
    this.#paused.add(host);
  }

  /** Resumes delivery to a paused host. */
  resume(host: string): void {
    if (this.#paused.delete(host)) this.#resumeDelivery();
  }

  /** Makes a machine drop all packets, without resets, until a program on it uses the network. */
  unplug(host: string): void {
    this.#unplugged.add(host);
  }

  /** Resets the connections between two machines, which may be the same machine. */
  cut(a: string, b: string): void {
    for (const connection of this.#connections) {
      if (connection.localHost === a && connection.remoteHost === b) connection.cut();
    }
  }

  /**
   * Permanently drops all packets of the open connections between two machines, like a firewall
   * that has lost its state. Neither end sees a reset, and new connections work.
   */
  silence(a: string, b: string): void {
    this.#options.trace?.note(`net silence ${a} ${b}`);
    for (const connection of this.#connections) {
      const connectionLink = linkKey(connection.localHost, connection.remoteHost);
      if (connectionLink === linkKey(a, b) || connectionLink === linkKey(b, a))
        this.#silencedConnections.add(connection);
    }
  }

  /** Removes a machine's listeners, and resets its connections. */
  crash(host: string): void {
    this.resume(host);
    for (const key of this.#listeners.keys()) {
      if (key.startsWith(`${host}:`)) this.#listeners.delete(key);
    }
    for (const connection of this.#connections) {
      if (connection.localHost === host) connection.abandon();
    }
  }

  #resumeDelivery(): void {
    for (const connection of this.#connections) connection.resumeDelivery();
    for (const attempt of this.#attempts) this.#afterLatency(attempt);
    this.#attempts.clear();
  }

  async #listen(host: string, address: ListenAddress, accept: Accept): Promise<Listener> {
    if (this.#unplugged.delete(host)) this.#resumeDelivery();
    const port = address.port === 0 ? this.#freePort() : address.port;
    const key = `${host}:${port}`;
    if (this.#listeners.has(key)) {
      const message = `cannot listen on ${address.host}:${port}: the address is in use.`;
      throw new NetworkError(message, { code: "EADDRINUSE" });
    }
    const listener = { port, accept };
    this.#listeners.set(key, listener);
    return {
      host: address.host,
      port,
      close: async () => {
        if (this.#listeners.get(key) === listener) this.#listeners.delete(key);
      },
    };
  }

  #connect(from: string, address: ConnectAddress, receiver: Receiver): Promise<Connection> {
    const { clock } = this.#options;
    if (this.#unplugged.delete(from)) this.#resumeDelivery();
    const to = localHostNames.has(address.host) ? from : address.host;
    const remote: Address = { host: to, port: address.port };
    const { signal } = address;

    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();

      const cleanUp = (): void => {
        timeout.cancel();
        signal?.removeEventListener("abort", onAbort);
      };
      const onAbort = (): void => {
        isWaiting = false;
        cleanUp();
        reject(signal?.reason);
      };
      signal?.addEventListener("abort", onAbort);

      const fail = (code: string, reason: string): void => {
        cleanUp();
        const endpoint = `${address.host}:${address.port}`;
        reject(new NetworkError(`cannot connect to ${endpoint}: ${reason}.`, { code }));
      };
      const timeout = clock.schedule(address.timeoutMs, () => {
        isWaiting = false;
        fail("TIMEOUT", `no response within ${address.timeoutMs} ms`);
      });
      let isWaiting = true;
      if (address.tls !== undefined) {
        fail("TLS", "the simulated network has no TLS");
        return;
      }

      // Retried until the link is unblocked in both directions.
      const tryConnect = (): void => {
        if (!isWaiting) return;
        if (this.#isBlocked(from, to) || this.#isBlocked(to, from)) {
          this.#attempts.add(tryConnect);
          return;
        }
        isWaiting = false;
        const listener = this.#listeners.get(`${to}:${address.port}`);
        if (listener === undefined) {
          fail("ECONNREFUSED", "connection refused");
          return;
        }

        cleanUp();
        const [clientEnd, serverEnd] = this.#createPair(
          { host: from, port: this.#freePort() },
          remote,
        );
        clientEnd.start(receiver);
        serverEnd.start(listener.accept(serverEnd));
        this.#afterLatency(() => resolve(clientEnd));
      };

      this.#afterLatency(tryConnect);
    });
  }

  #createPair(local: Address, remote: Address): [SimulatedConnection, SimulatedConnection] {
    const clientEnd = this.#createEndpoint(local, remote);
    const serverEnd = this.#createEndpoint(remote, local);
    clientEnd.joinTo(serverEnd);
    return [clientEnd, serverEnd];
  }

  #createEndpoint(local: Address, remote: Address): SimulatedConnection {
    const connection: SimulatedConnection = new SimulatedConnection({
      clock: this.#options.clock,
      random: this.#options.random.fork(`${local.host}:${local.port}>${remote.port}`),
      trace: this.#options.trace,
      latencyMsMax: this.#options.latencyMsMax,
      local,
      remote,
      isBlocked: () =>
        this.#isBlocked(local.host, remote.host) ||
        this.#paused.has(remote.host) ||
        this.#silencedConnections.has(connection),
      unregister: (closed) => this.#connections.delete(closed),
    });
    this.#connections.add(connection);
    return connection;
  }

  #afterLatency(callback: () => void): void {
    const { clock, random, latencyMsMax } = this.#options;
    clock.schedule(random.next() * latencyMsMax, callback);
  }

  #isBlocked(from: string, to: string): boolean {
    if (this.#unplugged.has(from) || this.#unplugged.has(to)) return true;
    return this.#blocked.size > 0 && this.#blocked.has(linkKey(from, to));
  }

  #freePort(): number {
    this.#nextPort += 1;
    return this.#nextPort;
  }
}

function linkKey(from: string, to: string): string {
  return `${from} > ${to}`;
}
