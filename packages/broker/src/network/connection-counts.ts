import { IPV4_LOOPBACK, IPV6_LOOPBACK, type ClientAddress } from "../security/added-loopback.ts";
import type { HostNames } from "./host-names.ts";
import type { NetworkLimits } from "./network-limits.ts";

/** The client address and listener of a connection. */
export interface ConnectionSource extends ClientAddress {
  readonly listenerName: string;
}

/** Counts open connections in total, per listener and per address, and enforces their limits. */
export class ConnectionCounts {
  total = 0;
  readonly #perListener = new Map<string, number>();
  readonly #perHost = new Map<string, number>();
  readonly #hosts: HostNames;
  #addedLoopbackCount = 0;

  constructor(hosts: HostNames) {
    this.#hosts = hosts;
  }

  ofListener(name: string): number {
    return this.#perListener.get(name) ?? 0;
  }

  /** Counts a new connection, or returns a message that names the limit it would exceed. */
  admit(source: ConnectionSource, limits: NetworkLimits): string | undefined {
    const { clientHost: host, listenerName } = source;
    const { connectionsMax = Number.POSITIVE_INFINITY, isExemptFromNodeLimits } =
      limits.byListener.get(listenerName) ?? {};
    const listenerCount = this.ofListener(listenerName);
    if (listenerCount >= connectionsMax) {
      return `${listenerCount} connections are open on ${listenerName}, its limit is ${connectionsMax} (max.connections)`;
    }
    if (this.total >= limits.connectionsMax && isExemptFromNodeLimits !== true) {
      return `${this.total} connections are open, the limit is ${limits.connectionsMax} (max.connections)`;
    }

    const overrides = limits.connectionsPerHostOverrides;
    for (const address of this.#hosts.limitedAddresses(source, overrides)) {
      const count = this.#countForAddress(address, overrides);
      const override = this.#hosts.limitOf(address, overrides);
      const max = override ?? limits.connectionsPerHostMax;
      if (count < max) continue;

      const key =
        override === undefined ? "max.connections.per.ip" : "max.connections.per.ip.overrides";
      return `${count} connections are open from its address, the limit is ${max} (${key})`;
    }

    this.total += 1;
    this.#perListener.set(listenerName, listenerCount + 1);
    this.#perHost.set(host, (this.#perHost.get(host) ?? 0) + 1);
    if (source.isOnAddedLoopback === true) this.#addedLoopbackCount += 1;
    return undefined;
  }

  /** Removes a closed connection from the counts. */
  release({ clientHost: host, listenerName, isOnAddedLoopback }: ConnectionSource): void {
    this.total -= 1;
    this.#perListener.set(listenerName, (this.#perListener.get(listenerName) ?? 1) - 1);
    const hostCount = (this.#perHost.get(host) ?? 1) - 1;
    if (hostCount === 0) this.#perHost.delete(host);
    else this.#perHost.set(host, hostCount);
    if (isOnAddedLoopback === true) this.#addedLoopbackCount -= 1;
  }

  /** Returns the number of connections that count towards the limit of an address. */
  #countForAddress(address: string, overrides: ReadonlyMap<string, number>): number {
    const count = this.#perHost.get(address) ?? 0;
    if (address !== IPV4_LOOPBACK) return count;

    const loopbackClient = { clientHost: IPV6_LOOPBACK, isOnAddedLoopback: true };
    const isShared = this.#hosts.limitedAddresses(loopbackClient, overrides).includes(address);
    return isShared ? count + this.#addedLoopbackCount : count;
  }
}
