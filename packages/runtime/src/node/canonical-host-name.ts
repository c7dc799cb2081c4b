import * as os from "node:os";

import { nodeDns } from "./late-modules.ts";

/** The lookups of the operating system, in /etc/hosts and DNS. */
export interface NameService {
  readonly hostName: string;
  /** Those of IPv4 first; none when the name is unknown. */
  addressesOf(name: string): Promise<string[]>;
  nameOf(address: string): Promise<string | undefined>;
}

/**
 * The name that the address of this machine leads back to, as Java's `getCanonicalHostName` finds
 * it: in a container the first name on its line of /etc/hosts. The address when no name leads back
 * to it, and the bare host name when that has no address.
 */
export async function canonicalHostName(names: NameService = systemNames()): Promise<string> {
  const [address] = await names.addressesOf(names.hostName);
  if (address === undefined) return names.hostName;
  const name = await names.nameOf(address);
  if (name === undefined) return address;
  return (await names.addressesOf(name)).includes(address) ? name : address;
}

/** The name service of this machine. */
export function systemNames(): NameService {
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
