import type { Network } from "@naru/runtime";
import { securityProtocols, type BrokerListeners } from "../config/listeners.ts";
import type { ListenerAddress } from "../network/socket-server.ts";

/** An address that clients are told, as it is registered with the controller. */
export interface AdvertisedListener extends ListenerAddress {
  readonly securityProtocol: number;
}

/**
 * The advertised listeners: as configured, with the machine's canonical name for an empty host, and
 * the real port for port 0.
 */
export async function advertisedListeners(
  { advertised }: BrokerListeners,
  bound: readonly ListenerAddress[],
  network: Network,
): Promise<AdvertisedListener[]> {
  const needsName = advertised.some(({ host }) => host === "");
  const ownName = needsName ? await network.canonicalHostName() : "";
  return advertised.map(({ listenerName, host, port, securityProtocol }) => {
    const listener = bound.find(({ name }) => name === listenerName);
    return {
      name: listenerName,
      host: host === "" ? ownName : host,
      port: port === 0 ? (listener?.port ?? 0) : port,
      securityProtocol: securityProtocols.indexOf(securityProtocol),
    };
  });
}
