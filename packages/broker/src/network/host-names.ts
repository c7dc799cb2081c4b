import type { Logger, Network } from "@naru/runtime";
import { javaAddress } from "../security/addresses.ts";

const IP_ADDRESS = /^[\d.]+$|:/;

/**
 * The hosts that limits on connections name, with their addresses. As in Kafka, a name is looked up
 * once: at the start, or when its limit is set.
 */
export class HostNames {
  readonly #network: Pick<Network, "addressesOf">;
  readonly #logger: Logger;
  readonly #addresses = new Map<string, readonly string[]>();

  constructor(network: Pick<Network, "addressesOf">, logger: Logger) {
    this.#network = network;
    this.#logger = logger;
  }

  /** Keeps these hosts and no others. Resolves when the new ones have been looked up. */
  async follow(hosts: ReadonlySet<string>): Promise<void> {
    for (const host of this.#addresses.keys()) if (!hosts.has(host)) this.#addresses.delete(host);
    const added = [...hosts].filter((host) => !this.#addresses.has(host));
    for (const host of added) this.#addresses.set(host, [javaAddress(host)]);
    // One after the other: lookups share their threads with the disk.
    for (const name of added.filter((host) => !IP_ADDRESS.test(host))) {
      const found = await this.#network.addressesOf(name);
      this.#addresses.set(name, found.map(javaAddress));
      if (found.length === 0)
        this.#logger.warn(
          `Host ${name} could not be resolved, so its connection limit has no effect.`,
        );
    }
  }

  /** The limit of the first host that has this address. */
  limitOf(address: string, limits: ReadonlyMap<string, number>): number | undefined {
    const wanted = javaAddress(address);
    for (const [host, limit] of limits)
      if (this.#addresses.get(host)?.includes(wanted) === true) return limit;
    return undefined;
  }
}
