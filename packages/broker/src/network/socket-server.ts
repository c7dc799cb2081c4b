import {
  componentLogger,
  type AssertionError,
  type Connection,
  type Listener,
  type Logger,
  type Receiver,
  type Runtime,
  type Timer,
} from "@naru/runtime";

import { IPV6_LOOPBACK } from "../security/added-loopback.ts";
import { allowAllGuard, type Guard } from "../security/guard.ts";
import { ConnectionRates } from "./connection-rates.ts";
import type { ListenerSecurity } from "./listener-security.ts";
import { UnauthenticatedMemory } from "./unauthenticated-memory.ts";
import { ResponseWriter } from "./response-writer.ts";
import { ClientConnection, type ServerContext } from "./client-connection.ts";
import { ConnectionCounts, type ConnectionSource } from "./connection-counts.ts";
import { DescriptorBudget } from "./descriptor-budget.ts";
import { HostNames } from "./host-names.ts";
import type { NetworkLimits } from "./network-limits.ts";
import { RejectionLog } from "./rejection-log.ts";
import { RequestDispatch, type RequestObserver, type RequestTable } from "./request-dispatch.ts";
import { RequestMemory } from "./request-memory.ts";
import { EventLoopBudget } from "./event-loop-budget.ts";

/** Minimum idle time before a connection can be evicted. Longer than a gap between requests. */
const EVICTION_IDLE_MS_MIN = 5_000;

export interface ListenerAddress {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

/** The address of a listener, with the host to bind if that differs. */
export interface BindAddress extends ListenerAddress {
  readonly bindHost?: string;
}

/** The node's security configuration, as used by its listeners. */
export interface ServerSecurity extends Guard {
  /** Returns undefined for a PLAINTEXT listener. */
  ofListener(name: string): ListenerSecurity | undefined;
  /** Calls back whenever credentials or quotas have changed. */
  onChanged(callback: () => void): void;
}

export interface SocketServerOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly listeners: readonly BindAddress[];
  readonly table: RequestTable;
  readonly limits: NetworkLimits;
  readonly observer?: RequestObserver | undefined;
  /** By default, every listener is PLAINTEXT and authorization is disabled. */
  readonly security?: ServerSecurity;
  /** Maximum length of each listener's accept queue. */
  readonly backlog?: number;
  /** If true, connections are accepted but not read until `open` is called. */
  readonly startsPaused?: boolean;
  /** Called when a connection has closed. */
  onConnectionClosed?(connectionId: string): void;
  /** Called when a handler breaks an invariant. The broker should then stop. */
  onBug?(error: AssertionError): void;
}

export interface SocketServerStats {
  readonly connections: number;
  readonly requests: number;
  /** Bytes of buffers that hold partial or waiting frames. */
  readonly heldRequestBytes: number;
}

/** Manages a node's listeners and their connections. */
export class SocketServer {
  readonly #runtime: Runtime;
  readonly #rejectionLog: RejectionLog;
  readonly #hosts: HostNames;
  readonly #counts: ConnectionCounts;
  readonly #descriptors: DescriptorBudget;
  readonly #rates: ConnectionRates;
  readonly #security: ServerSecurity | undefined;
  readonly #connections = new Set<ClientConnection>();
  readonly #shared: ServerContext;
  readonly #onConnectionClosed: ((connectionId: string) => void) | undefined;
  #listeners: Listener[] = [];
  #endpoints: ListenerAddress[] = [];
  #connectionIndex = 0;
  #isClosing = false;
  /** Starts the connections accepted before `open`. Undefined once the server is open. */
  #deferredStarts: (() => void)[] | undefined;
  #timer: { readonly timer: Timer; readonly atMs: number } | undefined;
  #whenEmpty: (() => void) | undefined;

  /** Binds all listeners. If one fails, closes the others and rejects. */
  static async listen(options: SocketServerOptions): Promise<SocketServer> {
    const server = new SocketServer(options);
    await server.#resolveHosts();
    try {
      for (const address of options.listeners) await server.#listen(address, options.backlog);
    } catch (error) {
      await server.close(0);
      throw error;
    }
    return server;
  }

  private constructor(options: SocketServerOptions) {
    const { runtime, table, limits } = options;
    const logger = componentLogger(options.logger, "network");
    if (options.startsPaused === true) this.#deferredStarts = [];
    this.#onConnectionClosed =
      options.onConnectionClosed && ((connectionId) => options.onConnectionClosed?.(connectionId));

    this.#runtime = runtime;
    this.#rejectionLog = new RejectionLog(runtime.clock, logger);
    this.#descriptors = new DescriptorBudget(runtime.network.descriptorsMax);
    this.#security = options.security;
    this.#security?.onChanged(() => {
      this.#closeRevoked();
      void this.#resolveHosts();
    });
    const guard = options.security ?? allowAllGuard;

    this.#hosts = new HostNames(runtime.network, logger);
    this.#counts = new ConnectionCounts(this.#hosts);
    this.#rates = new ConnectionRates(guard.quotas, this.#hosts);

    this.#shared = {
      guard,
      unauthenticatedMemory: new UnauthenticatedMemory(),
      clock: runtime.clock,
      dispatch: new RequestDispatch({
        clock: runtime.clock,
        logger: componentLogger(logger, "request"),
        table,
        observer: options.observer,
        onBug: (error) => options.onBug?.(error),
      }),
      memory: new RequestMemory(limits.requestBytesInFlightMax),
      writer: new ResponseWriter(runtime.clock),
      budget: new EventLoopBudget(runtime.clock),
      limits,
      warn: (message) => this.#rejectionLog.warn(message),
      scheduleTimeoutCheck: (atMs) => this.#scheduleTimeoutCheck(atMs),
      onConnectionClosed: (connection) => this.#onConnectionEnded(connection),
    };
  }

  /** The bound addresses, with port 0 replaced by the actual port. */
  get endpoints(): readonly ListenerAddress[] {
    return this.#endpoints;
  }

  get stats(): SocketServerStats {
    return {
      connections: this.#connections.size,
      requests: this.#shared.dispatch.requestCount,
      heldRequestBytes: this.#shared.memory.heldBytes,
    };
  }

  connectionCount(listenerName: string): number {
    return this.#counts.ofListener(listenerName);
  }

  /** Starts serving the connections held since `listen`, and all new ones. */
  open(): void {
    const deferredStarts = this.#deferredStarts ?? [];
    this.#deferredStarts = undefined;
    for (const start of deferredStarts) start();
  }

  /** Applies a dynamic configuration change. Lower connection limits do not close connections. */
  updateLimits(limits: NetworkLimits): void {
    const before = this.#shared.limits;
    this.#shared.limits = limits;
    void this.#resolveHosts();
    this.#shared.memory.limitBytes = limits.requestBytesInFlightMax;
    this.#shared.memory.wakeWaiting();
    const { idleMaxMs, frameTimeoutMs } = before;
    if (limits.idleMaxMs === idleMaxMs && limits.frameTimeoutMs === frameTimeoutMs) return;
    this.#scheduleTimeoutCheck(this.#runtime.clock.monotonicMs());
  }

  /**
   * Stops accepting connections, waits up to `graceMs` for in-flight requests, and closes all
   * connections.
   */
  async close(graceMs: number): Promise<void> {
    this.#isClosing = true;
    await Promise.all(this.#listeners.splice(0).map((listener) => listener.close()));
    for (const connection of this.#connections) connection.closeGracefully();
    if (this.#connections.size > 0) await this.#waitUntilEmpty(graceMs);
    for (const connection of this.#connections) connection.destroy();
    this.#timer?.timer.cancel();
    this.#timer = undefined;
  }

  #resolveHosts(): Promise<void> {
    const { guard, limits } = this.#shared;
    return this.#hosts.setHosts(
      new Set([
        ...guard.quotas.connectionRates.keys(),
        ...limits.connectionsPerHostOverrides.keys(),
      ]),
    );
  }

  async #listen(address: BindAddress, backlog: number | undefined): Promise<void> {
    const { bindHost: host = address.host, port } = address;
    const accept = (connection: Connection) => this.#accept(connection, address);
    const listenOptions = { host, port, ...(backlog === undefined ? {} : { backlog }) };
    const listener = await this.#runtime.network.listen(listenOptions, accept);
    this.#listeners.push(listener);
    this.#endpoints.push({ name: address.name, host: address.host, port: listener.port });
  }

  #accept(connection: Connection, address: BindAddress): Receiver {
    const { name: listenerName, bindHost = address.host } = address;
    const clientHost = connection.remoteHost;
    const isOnAddedLoopback =
      clientHost === IPV6_LOOPBACK && bindHost.toLowerCase() === "localhost";
    const source = { clientHost, isOnAddedLoopback, listenerName };
    if (this.#isClosing || !this.#admit(connection, source)) {
      connection.destroy();
      return refusedReceiver;
    }

    const local = `${connection.localHost}:${connection.localPort}`;
    const remote = `${connection.remoteHost}:${connection.remotePort}`;
    const client = new ClientConnection(this.#shared, connection, {
      listenerName,
      isOnAddedLoopback,
      security: this.#security?.ofListener(listenerName),
      connectionId: `${local}-${remote}-${this.#connectionIndex++}`,
    });
    this.#connections.add(client);
    const nowMs = this.#runtime.clock.monotonicMs();
    const admission = this.#rates.admit(client, this.#shared.limits, nowMs);
    const mustWait = admission.delayMs > 0 || admission.refusal !== undefined;
    if (this.#deferredStarts !== undefined || client.authenticator !== undefined || mustWait) {
      connection.pause();
      if (this.#deferredStarts === undefined) client.start(admission);
      else this.#deferredStarts.push(() => client.start(admission));
    }
    this.#scheduleTimeoutCheck(client.checkTimeouts(nowMs));
    return client;
  }

  /**
   * Closes connections whose credential was deleted. Kafka keeps them, which surprises operators.
   */
  #closeRevoked(): void {
    for (const connection of this.#connections) {
      if (connection.authenticator?.isRevoked === true)
        connection.reject("authenticated with a credential that has been deleted");
    }
  }

  /** Counts an accepted connection, or logs why it is refused. */
  #admit(connection: Connection, source: ConnectionSource): boolean {
    const { remoteHost, remotePort, descriptor } = connection;
    const connectionCount = this.#connections.size;
    const descriptorError = this.#descriptors.refusalReason({ descriptor, connectionCount });
    if (descriptorError !== undefined) this.#closeIdlest();
    const refusal = descriptorError ?? this.#counts.admit(source, this.#shared.limits);
    if (refusal === undefined) return true;
    this.#rejectionLog.warn(`Connection from ${remoteHost}:${remotePort} is refused: ${refusal}.`);
    return false;
  }

  /**
   * Closes the connection that was idle longest, so that the refused client can connect next time.
   * Kafka's clients reconnect after an idle connection was closed, without an error.
   */
  #closeIdlest(): void {
    let idlest: ClientConnection | undefined;
    let sinceMs = this.#runtime.clock.monotonicMs() - EVICTION_IDLE_MS_MIN;
    for (const connection of this.#connections) {
      if (connection.idleSinceMs > sinceMs) continue;
      idlest = connection;
      sinceMs = connection.idleSinceMs;
    }
    idlest?.destroy();
  }

  #onConnectionEnded(connection: ClientConnection): void {
    this.#onConnectionClosed?.(connection.connectionId);
    this.#connections.delete(connection);
    this.#counts.release(connection);
    if (this.#connections.size === 0) this.#whenEmpty?.();
  }

  /** Schedules the timer shared by all connection timeouts, unless it already fires earlier. */
  #scheduleTimeoutCheck(atMs: number): void {
    if (atMs === Number.POSITIVE_INFINITY) return;
    if (this.#timer !== undefined && this.#timer.atMs <= atMs) return;
    this.#timer?.timer.cancel();
    const delayMs = Math.max(0, atMs - this.#runtime.clock.monotonicMs());
    const timer = this.#runtime.clock.schedule(delayMs, () => this.#checkTimeouts());
    this.#timer = { timer, atMs };
  }

  #checkTimeouts(): void {
    this.#timer = undefined;
    const nowMs = this.#runtime.clock.monotonicMs();
    let nextMs = Number.POSITIVE_INFINITY;
    for (const connection of this.#connections) {
      nextMs = Math.min(nextMs, connection.checkTimeouts(nowMs));
    }
    if (this.#connections.size > 0) this.#scheduleTimeoutCheck(nextMs);
  }

  #waitUntilEmpty(graceMs: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.#runtime.clock.schedule(graceMs, resolve);
      this.#whenEmpty = () => {
        timer.cancel();
        resolve();
      };
    });
  }
}

/** The receiver of a refused connection, which ignores everything. */
const refusedReceiver: Receiver = {
  receiveInto: () => undefined,
  received() {},
  drained() {},
  closed() {},
};
