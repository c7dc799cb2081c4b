import { advise, type Logger, type Network } from "@naru/runtime";
import { IPV4_LOOPBACK, IPV6_LOOPBACK, type ClientAddress } from "../security/added-loopback.ts";
import { javaAddress } from "../security/addresses.ts";

const IP_ADDRESS = /^[\d.]+$|:/;

/**
 * Resolves the host names in connection limits to addresses. As in Kafka, each name is resolved
 * once, at startup or when its limit is set.
 */
export class HostNames {
  readonly #network: Pick<Network, "addressesOf">;
  readonly #logger: Logger;
  readonly #addresses = new Map<string, readonly string[]>();

  constructor(network: Pick<Network, "addressesOf">, logger: Logger) {
    this.#network = network;
    this.#logger = logger;
  }

  /** Replaces the set of tracked hosts. Resolves when the new names have been looked up. */
  async setHosts(hosts: ReadonlySet<string>): Promise<void> {
    for (const host of this.#addresses.keys()) if (!hosts.has(host)) this.#addresses.delete(host);
    const added = [...hosts].filter((host) => !this.#addresses.has(host));
    for (const host of added) this.#addresses.set(host, [javaAddress(host)]);
    // Resolve sequentially, because DNS lookups share the thread pool with disk I/O.
    for (const name of added.filter((host) => !IP_ADDRESS.test(host))) {
      const found = await this.#network.addressesOf(name);
      this.#addresses.set(name, found.map(javaAddress));
      if (found.length === 0)
        advise(
          { logger: this.#logger },
          "NARU_CONFIGURATION",
          `Host ${name} could not be resolved, so its connection limit has no effect.`,
        );
    }
  }

  /**
   * Returns the addresses whose limits apply to a client. On the added ::1 socket, these are the
   * loopback addresses that have an entry. Without one, the client shares 127.0.0.1's default.
   */
  limitedAddresses(client: ClientAddress, limits: ReadonlyMap<string, number>): string[] {
    if (client.isOnAddedLoopback !== true) return [client.clientHost];

    const listed = [IPV4_LOOPBACK, IPV6_LOOPBACK].filter(
      (address) => this.limitOf(address, limits) !== undefined,
    );
    return listed.length > 0 ? listed : [IPV4_LOOPBACK];
  }

  /** Returns the limit of the first host that resolves to this address. */
  limitOf(address: string, limits: ReadonlyMap<string, number>): number | undefined {
    const normalized = javaAddress(address);
    for (const [host, limit] of limits)
      if (this.#addresses.get(host)?.includes(normalized) === true) return limit;
    return undefined;
  }
}
