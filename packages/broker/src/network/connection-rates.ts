import type { ClientQuotas } from "../security/client-quotas.ts";
import { SampledRate } from "../security/rates.ts";
import type { ConnectionPlace } from "./connection-counts.ts";
import type { HostNames } from "./host-names.ts";
import type { NetworkLimits } from "./network-limits.ts";

/** The fate of a new connection: after the delay it is served, or closed for the reason given. */
export interface Admission {
  readonly delayMs: number;
  readonly refusal?: string;
}

/** A connection that would wait longer for its turn is closed: its client has given up by then. */
const WAIT_MS_MAX = 10_000;
const ADDRESSES_MAX = 10_000;
/** Kafka's default for the limits of connections. */
const UNLIMITED = 2_147_483_647;

/** The rates of new connections: of the node, of each listener, and of each address (KIP-612). */
export class ConnectionRates {
  readonly #quotas: ClientQuotas;
  readonly #hosts: HostNames;
  readonly #byAddress = new Map<string, SampledRate>();
  /** By the name of a listener, and under "" for the node. */
  readonly #queues = new Map<string, { readonly rate: SampledRate; nextTurnMs: number }>();

  constructor(quotas: ClientQuotas, hosts: HostNames) {
    this.#hosts = hosts;
    this.#quotas = quotas;
  }

  /** Counts a new connection. */
  admit(
    { clientHost, listenerName }: ConnectionPlace,
    limits: NetworkLimits,
    nowMs: number,
  ): Admission {
    const refused = this.#ofAddress(clientHost, nowMs);
    if (refused !== undefined) return refused;
    const own = limits.byListener.get(listenerName);
    const delayMs = Math.max(
      this.#waitMs(listenerName, own?.creationRateMax ?? UNLIMITED, nowMs),
      own?.isProtected === true ? 0 : this.#waitMs("", limits.creationRateMax, nowMs),
    );
    if (delayMs <= WAIT_MS_MAX) return { delayMs };
    return {
      delayMs: 0,
      refusal: "arrived while too many connections were queued (max.connection.creation.rate)",
    };
  }

  #ofAddress(address: string, nowMs: number): Admission | undefined {
    const { connectionRates, defaultConnectionRate, window } = this.#quotas;
    const perSecond = this.#hosts.limitOf(address, connectionRates) ?? defaultConnectionRate;
    if (perSecond === undefined) return undefined;
    if (this.#byAddress.size >= ADDRESSES_MAX) this.#byAddress.clear();
    const rate = this.#byAddress.get(address) ?? new SampledRate(window);
    this.#byAddress.set(address, rate);
    rate.record(1, nowMs);
    const delayMs = Math.min(rate.throttleMs(perSecond, nowMs), window.sampleMs);
    if (delayMs === 0) return undefined;
    rate.record(-1, nowMs);
    return {
      delayMs,
      refusal: `exceeded its address's quota of ${perSecond} connections per second (connection_creation_rate)`,
    };
  }

  /** Connections beyond the rate are served one after the other, at that rate. */
  #waitMs(name: string, perSecond: number, nowMs: number): number {
    if (perSecond >= UNLIMITED) return 0;
    const { window } = this.#quotas;
    const queue = this.#queues.get(name) ?? { rate: new SampledRate(window), nextTurnMs: 0 };
    this.#queues.set(name, queue);
    queue.rate.record(1, nowMs);
    if (queue.rate.throttleMs(perSecond, nowMs) === 0) return 0;
    const turnMs = Math.max(queue.nextTurnMs, nowMs) + Math.min(1_000 / perSecond, window.sampleMs);
    if (turnMs - nowMs <= WAIT_MS_MAX) queue.nextTurnMs = turnMs;
    return turnMs - nowMs;
  }
}
