import type { BrokerAddress } from "@naru/connection";

/** Returns an address as `host:port`. */
export function addressName({ host, port }: BrokerAddress): string {
  return `${host}:${port}`;
}
