import type { ClientQuotas } from "../security/client-quotas.ts";
import { SampledRate } from "../security/rates.ts";
import type { ConnectionSource } from "./connection-counts.ts";
import type { HostNames } from "./host-names.ts";
import type { NetworkLimits } from "./network-limits.ts";

/**
 * The decision on a new connection: after the delay it is served, or closed if `refusal` is set.
 */
export interface Admission {
  readonly delayMs: number;
  readonly refusal?: string;
}

/** Maximum queueing delay. Beyond it a connection is closed, as its client will have timed out. */
const WAIT_MS_MAX = 10_000;
const ADDRESSES_MAX = 10_000;
/** Kafka's default value for the connection limits. */
const UNLIMITED = 2_147_483_647;

/** Limits the connection creation rate per node, per listener and per address (KIP-612). */
export class ConnectionRates {
  readonly #quotas: ClientQuotas;
  readonly #hosts: HostNames;
  readonly #byAddress = new Map<string, SampledRate>();
  /** Keyed by listener name, or by "" for the whole node. */
  readonly #queues = new Map<string, { readonly rate: SampledRate; nextSlotMs: number }>();

  constructor(quotas: ClientQuotas, hosts: HostNames) {
    this.#hosts = hosts;
    this.#quotas = quotas;
  }

  /** Records a new connection, and decides whether to delay or reject it. */
  admit(source: ConnectionSource, limits: NetworkLimits, nowMs: number): Admission {
    const rejection = this.#admitClient(source, nowMs);
    if (rejection !== undefined) return rejection;

    const { listenerName } = source;
    const listenerLimits = limits.byListener.get(listenerName);
    const delayMs = Math.max(
      this.#waitMs(listenerName, listenerLimits?.creationRateMax ?? UNLIMITED, nowMs),
      listenerLimits?.isExemptFromNodeLimits === true
        ? 0
        : this.#waitMs("", limits.creationRateMax, nowMs),
    );
    if (delayMs <= WAIT_MS_MAX) return { delayMs };
    return {
      delayMs: 0,
      refusal: "arrived while too many connections were queued (max.connection.creation.rate)",
    };
  }

  #admitClient(source: ConnectionSource, nowMs: number): Admission | undefined {
    const addresses = this.#hosts.limitedAddresses(source, this.#quotas.connectionRates);
    for (const [index, address] of addresses.entries()) {
      const rejection = this.#admitAddress(address, nowMs);
      if (rejection === undefined) continue;

      // A refused connection counts towards no quota.
      for (const chargedAddress of addresses.slice(0, index))
        this.#byAddress.get(chargedAddress)?.record(-1, nowMs);
      return rejection;
    }
    return undefined;
  }

  #admitAddress(address: string, nowMs: number): Admission | undefined {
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

  /** Returns the delay for a connection. Excess connections are queued and paced at the limit. */
  #waitMs(name: string, perSecond: number, nowMs: number): number {
    if (perSecond >= UNLIMITED) return 0;
    const { window } = this.#quotas;
    const queue = this.#queues.get(name) ?? { rate: new SampledRate(window), nextSlotMs: 0 };
    this.#queues.set(name, queue);
    queue.rate.record(1, nowMs);
    if (queue.rate.throttleMs(perSecond, nowMs) === 0) return 0;
    const slotMs = Math.max(queue.nextSlotMs, nowMs) + Math.min(1_000 / perSecond, window.sampleMs);
    if (slotMs - nowMs <= WAIT_MS_MAX) queue.nextSlotMs = slotMs;
    return slotMs - nowMs;
  }
}
