import * as os from "node:os";

import { nodeDns } from "./lazy-modules.ts";

/** The operating system's name lookups, in /etc/hosts and DNS. */
export interface NameService {
  readonly hostName: string;
  /** Returns the addresses with IPv4 first, or an empty array if the name is unknown. */
  addressesOf(name: string): Promise<string[]>;
  nameOf(address: string): Promise<string | undefined>;
}

/**
 * Returns the reverse lookup of this machine's address, like Java's `getCanonicalHostName`. In a
 * container, that is the first name on its line of /etc/hosts. Returns the address if no name
 * resolves back to it, and the plain host name if that has no address.
 */
export async function canonicalHostName(
  nameService: NameService = systemNameService(),
): Promise<string> {
  const [address] = await nameService.addressesOf(nameService.hostName);
  if (address === undefined) return nameService.hostName;
  const name = await nameService.nameOf(address);
  if (name === undefined) return address;
  return (await nameService.addressesOf(name)).includes(address) ? name : address;
}

/** The name service of this machine. */
export function systemNameService(): NameService {
  const dns = nodeDns();
  return {
    hostName: os.hostname(),
    addressesOf: (name) =>
      dns.lookup(name, { all: true, order: "ipv4first" }).then(
        (found) => found.map(({ address }) => address),
        () => [],
      ),
    nameOf: (address) =>
      dns.lookupService(address, 0).then(
        ({ hostname }) => hostname,
        () => undefined,
      ),
  };
}
