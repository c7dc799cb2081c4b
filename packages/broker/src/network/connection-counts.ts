import type { HostNames } from "./host-names.ts";
import type { NetworkLimits } from "./network-limits.ts";

/** The client address and listener of a connection. */
export interface ConnectionSource {
  readonly clientHost: string;
  readonly listenerName: string;
}

/** Counts open connections in total, per listener and per address, and enforces their limits. */
export class ConnectionCounts {
  total = 0;
  readonly #perListener = new Map<string, number>();
  readonly #perHost = new Map<string, number>();
  readonly #hosts: HostNames;

  constructor(hosts: HostNames) {
    this.#hosts = hosts;
  }

  ofListener(name: string): number {
    return this.#perListener.get(name) ?? 0;
  }

  /** Counts a new connection, or returns a message that names the limit it would exceed. */
  admit(
    { clientHost: host, listenerName }: ConnectionSource,
    limits: NetworkLimits,
  ): string | undefined {
    const { connectionsMax = Number.POSITIVE_INFINITY, isProtected } =
      limits.byListener.get(listenerName) ?? {};
    const ofListener = this.ofListener(listenerName);
    if (ofListener >= connectionsMax) {
      return `${ofListener} connections are open on ${listenerName}, its limit is ${connectionsMax} (max.connections)`;
    }
    if (this.total >= limits.connectionsMax && isProtected !== true) {
      return `${this.total} connections are open, the limit is ${limits.connectionsMax} (max.connections)`;
    }
    const ofHost = this.#perHost.get(host) ?? 0;
    const override = this.#hosts.limitOf(host, limits.connectionsPerHostOverrides);
    const max = override ?? limits.connectionsPerHostMax;
    if (ofHost >= max) {
      const key =
        override === undefined ? "max.connections.per.ip" : "max.connections.per.ip.overrides";
      return `${ofHost} connections are open from its address, the limit is ${max} (${key})`;
    }
    this.total += 1;
    this.#perListener.set(listenerName, ofListener + 1);
    this.#perHost.set(host, ofHost + 1);
    return undefined;
  }

  /** Removes a closed connection from the counts. */
  release({ clientHost: host, listenerName }: ConnectionSource): void {
    this.total -= 1;
    this.#perListener.set(listenerName, (this.#perListener.get(listenerName) ?? 1) - 1);
    const ofHost = (this.#perHost.get(host) ?? 1) - 1;
    if (ofHost === 0) this.#perHost.delete(host);
    else this.#perHost.set(host, ofHost);
  }
}
