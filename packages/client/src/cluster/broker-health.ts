/**
 * Records how each broker has behaved, and decides what follows from that. The connection pool, the
 * metadata cache and the cross-check report their events here, and keep no such state themselves.
 * It does no I/O and has no timers.
 *
 *   Event                            Consequence                          Ends with
 *   a connection attempt fails       a reconnect backoff                  a new connection
 *   a connection attempt is slow     other addresses are tried first      a response
 *   a request times out              the same, and the idle connections   a response
 *                                    to that address are suspect
 *   a cross-check's response is      lookups do not wait for the broker   a prompt response,
 *   late or missing                                                       or 30 s
 *   the cluster omits the broker     it is tried last, and keeps only     its return to the list
 *                                    the roles that have no successor
 *   every address fails              an outage                            any response
 */
import type { BrokerAddress, BrokerConnection } from "@naru/connection";
import { isConnectionError } from "@naru/protocol";
import { exponentialBackoffMs, isErrorNamed, type Runtime } from "@naru/runtime";
import { addressName } from "./address-name.ts";
import type { BrokerView, ClusterView } from "./cluster-view.ts";

/** The age after which a slow or missed response predicts nothing. An idle client has no newer. */
const CHECK_MAX_AGE_MS = 30_000;
/** A broker is distant if it needs more than twice the time of two others, plus this margin. */
const DISTANT_MARGIN_MS = 5;
/** Bounds the memory of a client whose cluster keeps replacing its node ids. */
const UNLISTED_BROKERS_MAX = 100;

export interface BrokerHealthOptions {
  readonly runtime: Pick<Runtime, "clock" | "random">;
  readonly requestTimeoutMs: number;
  /** `reconnect.backoff.ms` and `reconnect.backoff.max.ms`: the delay after a failed attempt. */
  readonly reconnectBackoffMs: number;
  readonly reconnectBackoffMaxMs: number;
}

/** The state of one `host:port`, which can be a bootstrap server without a node id. */
class AddressState {
  /** The number of consecutive connection attempts that failed. */
  failureCount = 0;
  backoffEndMs = 0;
  /** How many of the host's IP addresses have failed to complete the setup. */
  rotation = 0;
  isSlow = false;
  hasTimedOut = false;
}

/** The outcome of a broker's last cross-check. */
interface Check {
  /** Infinity if the broker missed the round. */
  readonly responseMs: number;
  /** Infinity if the broker has never responded, as one that a tunnel hides. */
  readonly expiryMs: number;
}

export class BrokerHealth {
  readonly #options: BrokerHealthOptions;
  /** Returns the latest connection of each lane, whether it is open or closed. */
  readonly #connectionsTo: (address: BrokerAddress) => readonly BrokerConnection[];
  readonly #addresses = new Map<string, AddressState>();
  readonly #checks = new Map<number, Check>();
  readonly #unlistedBrokers = new Map<number, BrokerView>();
  /** Connections that were idle when another one to the same address timed out. */
  readonly #suspect = new WeakSet<BrokerConnection>();
  #hasHiddenBroker = false;
  #outage: Error | undefined;

  constructor(
    options: BrokerHealthOptions,
    connectionsTo: (address: BrokerAddress) => readonly BrokerConnection[],
  ) {
    this.#options = options;
    this.#connectionsTo = connectionsTo;
  }

  /** The error of the request that failed on every known address, until any broker responds. */
  get outage(): Error | undefined {
    return this.#outage;
  }

  /** The brokers that were listed before and are not now, because they stopped or were fenced. */
  get unlistedBrokers(): ReadonlyMap<number, BrokerView> {
    return this.#unlistedBrokers;
  }

  /**
   * Returns whether the cluster omits a broker to which the client is still connected: one
   * connection is open, and none has timed out. Abandoning a request is no timeout here, because an
   * isolated broker holds some requests but still runs. It makes the idle connections suspect, and
   * a suspect one counts only if it was used recently.
   */
  isUnlistedButConnected(nodeId: number): boolean {
    const broker = this.#unlistedBrokers.get(nodeId);
    if (broker === undefined) return false;

    const isUsable = (connection: BrokerConnection): boolean =>
      connection.isOpen &&
      (!this.isSuspect(connection) || connection.idleMs < this.#options.requestTimeoutMs);
    const connections = this.#connectionsTo(broker);
    return (
      connections.some(isUsable) &&
      !connections.some(({ hasTimedOut, isAbandoned }) => hasTimedOut && !isAbandoned)
    );
  }

  isSuspect(connection: BrokerConnection): boolean {
    return this.#suspect.has(connection);
  }

  /** Returns how long the next connection attempt must wait, and which IP address it starts at. */
  nextAttempt(address: BrokerAddress): { readonly backoffMs: number; readonly rotation: number } {
    const { backoffEndMs, rotation } = this.#stateOf(address);
    return { backoffMs: Math.max(0, backoffEndMs - this.#nowMs), rotation };
  }

  /** Returns how long a broker needed for a recent cross-check, or undefined before its first. */
  checkResponseMs(nodeId: number): number | undefined {
    const check = this.#checks.get(nodeId);
    if (check === undefined) return undefined;
    return check.expiryMs > this.#nowMs ? check.responseMs : 0;
  }

  /** Returns the time that a cross-check may expect. If one broker is hidden, others may be too. */
  expectedResponseMs(nodeId: number): number {
    return this.checkResponseMs(nodeId) ?? (this.#hasHiddenBroker ? Infinity : 0);
  }

  /** Returns whether two of the `peers` have recently responded much sooner than this broker. */
  isDistant(nodeId: number, peers: readonly BrokerView[]): boolean {
    const responseMs = this.expectedResponseMs(nodeId);
    const isMuchFaster = (peer: BrokerView): boolean =>
      2 * this.expectedResponseMs(peer.nodeId) + DISTANT_MARGIN_MS < responseMs;
    return peers.filter(isMuchFaster).length >= 2;
  }

  /** Sorts addresses: healthy, slow, just failed, and last those that the cluster omits. */
  sort(addresses: readonly BrokerAddress[]): BrokerAddress[] {
    const unlisted = new Set(Array.from(this.#unlistedBrokers.values(), addressName));
    const rankOf = (address: BrokerAddress): number => {
      if (unlisted.has(addressName(address))) return 3;
      return this.#hasFailed(address) ? 2 : Number(this.#stateOf(address).isSlow);
    };

    const ranks = new Map(addresses.map((address) => [address, rankOf(address)]));
    return addresses.toSorted((a, b) => ranks.get(a)! - ranks.get(b)!);
  }

  onConnected(address: BrokerAddress): void {
    Object.assign(this.#stateOf(address), { failureCount: 0, backoffEndMs: 0 });
  }

  /** Records the failure of an attempt that used this `rotation`. */
  onConnectFailed(address: BrokerAddress, error: unknown, rotation: number): void {
    const { runtime, reconnectBackoffMs, reconnectBackoffMaxMs } = this.#options;
    const state = this.#stateOf(address);

    const backoff = { initialMs: reconnectBackoffMs, maxMs: reconnectBackoffMaxMs };
    const ceilingMs = exponentialBackoffMs(state.failureCount, backoff);
    // Jitter of 20% keeps clients that lost the same broker from reconnecting at the same time.
    state.backoffEndMs = this.#nowMs + ceilingMs * (0.8 + 0.4 * runtime.random.next());
    state.failureCount += 1;

    // Without `autoSelectFamily`, Node tries one address, and a rotated one may be unreachable.
    if (isUnresponsive(error) || rotation > 0) state.rotation = rotation + 1;
  }

  setSlow(address: BrokerAddress, { isSlow }: { readonly isSlow: boolean }): void {
    this.#stateOf(address).isSlow = isSlow;
  }

  /**
   * A NAT or load balancer that drops one connection silently has usually dropped the others too.
   * Reconnecting is cheaper than waiting for a request timeout on each of them. They are replaced
   * when they are next requested, because closing a share session's connection releases its locks.
   */
  onConnectionTimeout(address: BrokerAddress): void {
    for (const connection of this.#connectionsTo(address))
      if (connection.isIdle) this.#suspect.add(connection);
  }

  /** Records that a request for any broker timed out at this address. */
  onTimeout(address: BrokerAddress): void {
    this.#stateOf(address).hasTimedOut = true;
  }

  /** Records a response. A request for any broker also passes the address that it chose. */
  onResponse(address?: BrokerAddress): void {
    this.#outage = undefined;
    if (address !== undefined)
      Object.assign(this.#stateOf(address), { isSlow: false, hasTimedOut: false });
  }

  onOutage(error: Error): void {
    this.#outage = error;
  }

  /** Records a broker's response time in a cross-check, or Infinity if it missed the round. */
  onCheck(nodeId: number, responseMs: number): void {
    const previousExpiryMs = this.#checks.get(nodeId)?.expiryMs ?? Infinity;
    const hasResponded = responseMs < Infinity || previousExpiryMs < Infinity;
    const expiryMs = hasResponded ? this.#nowMs + CHECK_MAX_AGE_MS : Infinity;

    this.#checks.set(nodeId, { responseMs, expiryMs });
    this.#hasHiddenBroker ||= !hasResponded;
  }

  onBrokerList({ before, after }: Record<"before" | "after", ClusterView["brokers"]>): void {
    const unlisted = this.#unlistedBrokers;
    for (const [nodeId, broker] of before) if (!after.has(nodeId)) unlisted.set(nodeId, broker);

    // Another broker may have taken over the address.
    const listed = new Set(Array.from(after.values(), addressName));
    for (const [nodeId, broker] of unlisted) {
      const isListed = after.has(nodeId) || listed.has(addressName(broker));
      if (isListed || unlisted.size > UNLISTED_BROKERS_MAX) unlisted.delete(nodeId);
    }
  }

  /** Records that the addresses now belong to a different cluster. */
  onClusterChange(): void {
    this.#unlistedBrokers.clear();
  }

  get #nowMs(): number {
    return this.#options.runtime.clock.monotonicMs();
  }

  #stateOf(address: BrokerAddress): AddressState {
    return this.#addresses.getOrInsertComputed(addressName(address), () => new AddressState());
  }

  #hasFailed(address: BrokerAddress): boolean {
    const { hasTimedOut, backoffEndMs } = this.#stateOf(address);
    if (hasTimedOut || backoffEndMs > this.#nowMs) return true;

    // A broker that loses power does not close its connections. Sharing timeouts across lanes saves
    // each lane from waiting for its own.
    return this.#connectionsTo(address).some((connection) => connection.hasTimedOut);
  }
}

/** The failures after which Node has, by default, already tried every IP address of a name. */
const UNREACHABLE_CODES = new Set(["ECONNREFUSED", "EHOSTUNREACH", "ENETUNREACH", "ENOTFOUND"]);

/** Returns whether the peer may have accepted the connection, and then not completed its setup. */
function isUnresponsive(error: unknown): boolean {
  if (!isConnectionError(error)) return isErrorNamed(error, "TimeoutError");

  const { code = "" } = (error.cause ?? {}) as { readonly code?: string };
  return !UNREACHABLE_CODES.has(code);
}
