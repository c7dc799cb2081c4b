import type { Network } from "@naru/runtime";
import { securityProtocols, type BrokerListeners } from "../config/listeners.ts";
import type { ListenerAddress } from "../network/socket-server.ts";

/** An address advertised to clients, in the form registered with the controller. */
export interface AdvertisedListener extends ListenerAddress {
  readonly securityProtocol: number;
}

/**
 * Resolves `advertised.listeners`. An empty host becomes the machine's canonical name, and port 0
 * becomes the bound port.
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
