import {
  openConnection,
  type BrokerAddress,
  type BrokerConnection,
  type ConnectionOptions,
} from "@naru/connection";
import type { Timer } from "@naru/runtime";
import { ClosedError, type TimeoutError } from "@naru/protocol";
import { addressName } from "./address-name.ts";
import type { BrokerHealth } from "./broker-health.ts";

export interface ConnectionsOptions extends ConnectionOptions {
  /** `connections.max.idle.ms`. -1 keeps idle connections open. */
  readonly connectionsMaxIdleMs: number;
}

/** The default lane, for requests that do not block at the broker. */
const SHARED_LANE = "shared";

/** A sweep that is later than this was delayed by a suspended or blocked process. */
const SWEEP_DELAY_MAX_MS = 1_000;

/** The connection of one lane to one address. It is opening, open or closed. */
interface Slot {
  readonly address: BrokerAddress;
  readonly lane: string;
  opening: Promise<BrokerConnection> | undefined;
  /** When a request began to wait for `opening`. A cross-check does not count. */
  awaitedSinceMs: number | undefined;
  connection: BrokerConnection | undefined;
  /**
   * Aborts a pending connection attempt, so that a closed client does not keep the process alive.
   */
  readonly connectAbort: AbortController;
}

/** A connection or a connection attempt for which a request is waiting. */
export type AwaitedConnection = Pick<
  BrokerConnection,
  "address" | "usedApis" | "silentMs" | "overdueMs" | "abandon"
>;

/**
 * The connection pool, keyed by broker address and lane. A broker processes each connection in
 * order, so a caller with blocking requests (Fetch, JoinGroup) uses a dedicated lane.
 */
export class Connections {
  readonly #options: ConnectionsOptions;
  readonly #slots = new Map<string, Slot>();
  readonly #health: BrokerHealth;
  #sweepTimer: Timer | undefined;
  #isClosed = false;

  constructor(options: ConnectionsOptions, health: BrokerHealth) {
    this.#options = {
      ...options,
      onRequestTimeout: (address) => health.onConnectionTimeout(address),
    };
    this.#health = health;
  }

  /** Returns the latest connection of each lane to an address, whether it is open or closed. */
  to({ host, port }: BrokerAddress): BrokerConnection[] {
    const found: BrokerConnection[] = [];
    for (const { address, connection } of this.#slots.values())
      if (connection && address.host === host && address.port === port) found.push(connection);
    return found;
  }

  /** Returns the addresses with an open connection, as `host:port`. */
  openAddresses(): Set<string> {
    const slots = [...this.#slots.values()].filter(({ connection }) => connection?.isOpen);
    return new Set(slots.map(({ address }) => addressName(address)));
  }

  /** Returns the addresses with an awaited attempt and no open connection, as `host:port`. */
  connectingAddresses(): string[] {
    const slots = [...this.#slots.values()].filter((slot) => slot.awaitedSinceMs !== undefined);
    const connecting = new Set(slots.map(({ address }) => addressName(address)));
    const open = this.openAddresses();
    return [...connecting].filter((address) => !open.has(address));
  }

  /** Returns the connections and connection attempts for which requests are waiting. */
  awaited(): AwaitedConnection[] {
    const nowMs = this.#options.runtime.clock.monotonicMs();

    return [...this.#slots].flatMap(([key, slot]): AwaitedConnection[] => {
      const { address, connection, awaitedSinceMs } = slot;
      if (awaitedSinceMs === undefined) return connection?.isIdle === false ? [connection] : [];

      const silentMs = nowMs - awaitedSinceMs;
      const abandon = (error: TimeoutError): void => this.#remove(key, slot, error);
      return [{ address, usedApis: new Set(), silentMs, overdueMs: silentMs, abandon }];
    });
  }

  /**
   * Returns the open connection synchronously, or a promise of a new one. A new attempt first waits
   * for the reconnect backoff.
   */
  getOrOpen(
    address: BrokerAddress,
    lane: string = SHARED_LANE,
  ): BrokerConnection | Promise<BrokerConnection> {
    if (this.#isClosed) return Promise.reject(closedClientError());

    const slot = this.#slotOf(address, lane);
    if (slot.connection?.isOpen === true) return slot.connection;

    slot.awaitedSinceMs ??= this.#options.runtime.clock.monotonicMs();
    return (slot.opening ??= this.#open(slot));
  }

  /**
   * Returns a connection for a cross-check: an idle one of any lane, or else the shared one. A new
   * connection costs an authentication, and hosted services limit their rate.
   */
  borrow(address: BrokerAddress): BrokerConnection | Promise<BrokerConnection> {
    if (this.#isClosed) return Promise.reject(closedClientError());

    const shared = this.#slots.get(keyOf(address, SHARED_LANE));
    for (const each of [shared, ...this.#slots.values()]) {
      const connection = each?.connection;
      if (connection?.isOpen !== true || !connection.isIdle || this.#isStale(connection)) continue;
      if (addressName(connection.address) === addressName(address)) return connection;
    }

    const slot = this.#slotOf(address, SHARED_LANE);
    return slot.connection?.isOpen === true ? slot.connection : (slot.opening ??= this.#open(slot));
  }

  /** Moves the idle shared connection to an address into a lane that has none yet. */
  adopt(address: BrokerAddress, lane: string): void {
    const shared = this.#slots.get(keyOf(address, SHARED_LANE));
    if (shared?.connection?.isOpen !== true || !shared.connection.isIdle) return;
    const key = keyOf(address, lane);
    if (this.#slots.has(key)) return;
    this.#add(key, address, lane).connection = shared.connection;
    shared.connection = undefined;
  }

  /** Closes the connections of one lane. Their in-flight requests fail. */
  closeLane(lane: string): void {
    for (const [key, slot] of this.#slots) {
      if (slot.lane === lane) this.#remove(key, slot);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#sweepTimer?.cancel();
    for (const [key, slot] of this.#slots) this.#remove(key, slot);
  }

  /** Returns a lane's slot, whose connection is closed if it is stale. */
  #slotOf(address: BrokerAddress, lane: string): Slot {
    const key = keyOf(address, lane);
    const slot = this.#slots.get(key) ?? this.#add(key, address, lane);
    if (slot.connection !== undefined && this.#isStale(slot.connection)) slot.connection.close();
    return slot;
  }

  #add(key: string, address: BrokerAddress, lane: string): Slot {
    const slot: Slot = {
      address,
      lane,
      opening: undefined,
      awaitedSinceMs: undefined,
      connection: undefined,
      connectAbort: new AbortController(),
    };
    this.#slots.set(key, slot);
    const { connectionsMaxIdleMs } = this.#options;
    if (connectionsMaxIdleMs >= 0) this.#sweepTimer ??= this.#sweepAfter(connectionsMaxIdleMs);
    return slot;
  }

  async #open(slot: Slot): Promise<BrokerConnection> {
    const { backoffMs, rotation: addressRotation } = this.#health.nextAttempt(slot.address);
    const { runtime } = this.#options;
    const { signal } = slot.connectAbort;

    try {
      if (backoffMs > 0) await runtime.clock.after(backoffMs, signal);
      const options = { ...this.#options, addressRotation };
      const connection = await openConnection(slot.address, options, signal);
      this.#health.onConnected(slot.address);
      slot.connection = connection;
      if (signal.aborted) connection.close();
      return connection;
    } catch (error) {
      signal.throwIfAborted();
      this.#health.onConnectFailed(slot.address, error, addressRotation);
      throw error;
    } finally {
      slot.opening = undefined;
      slot.awaitedSinceMs = undefined;
    }
  }

  /** Returns whether an idle connection is suspect, or should have been closed by the sweep. */
  #isStale(connection: BrokerConnection): boolean {
    if (!connection.isIdle) return false;
    if (this.#health.isSuspect(connection)) return true;

    const { connectionsMaxIdleMs: limitMs } = this.#options;
    return limitMs >= 0 && connection.idleMs > limitMs + SWEEP_DELAY_MAX_MS;
  }

  #remove(key: string, slot: Slot, reason?: Error): void {
    this.#slots.delete(key);
    const name = addressName(slot.address);
    slot.connectAbort.abort(
      reason ?? new ClosedError(`${name}: the connection was closed by the client.`),
    );
    slot.connection?.close();
  }

  #sweepAfter(delayMs: number): Timer {
    return this.#options.runtime.clock.schedule(Math.max(1, delayMs), () => this.#closeIdle());
  }

  /** Closes the connections that have reached the idle limit, and waits for the next one to. */
  #closeIdle(): void {
    const { connectionsMaxIdleMs: limitMs } = this.#options;
    let longestMs = 0;
    for (const [key, slot] of this.#slots) {
      if (slot.opening !== undefined || slot.connection?.isIdle === false) continue;
      const idleMs = slot.connection?.idleMs ?? limitMs;
      if (idleMs >= limitMs) this.#remove(key, slot);
      else longestMs = Math.max(longestMs, idleMs);
    }

    this.#sweepTimer = this.#slots.size > 0 ? this.#sweepAfter(limitMs - longestMs) : undefined;
  }
}

function keyOf({ host, port }: BrokerAddress, lane: string): string {
  return `${host}:${port} ${lane}`;
}

function closedClientError(): ClosedError {
  return new ClosedError("the client is closed and cannot send requests.");
}
