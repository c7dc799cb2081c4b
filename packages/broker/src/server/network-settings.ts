import { parseConnectionOverrides, type BrokerConfig } from "../config/broker-config.ts";
import { listenerOverrides } from "../config/listener-config.ts";
import type { Endpoint } from "../config/listeners.ts";
import type { ParsedBrokerConfig } from "../config/parse-broker-config.ts";
import { defaultNetworkLimits, type NetworkLimits } from "../network/network-limits.ts";
import type { BindAddress } from "../network/socket-server.ts";

type ListeningNode = Pick<ParsedBrokerConfig, "listeners" | "layers">;

/** Derives the network limits from the broker configuration. */
export function networkLimitsOf(config: BrokerConfig, node?: ListeningNode): NetworkLimits {
  return {
    ...defaultNetworkLimits,
    requestMaxBytes: config.socketRequestMaxBytes,
    connectionsMax: config.maxConnections,
    creationRateMax: config.maxConnectionCreationRate,
    byListener: node === undefined ? new Map() : listenerLimitsOf(node),
    connectionsPerHostMax: config.maxConnectionsPerIp,
    connectionsPerHostOverrides:
      parseConnectionOverrides(config.maxConnectionsPerIpOverrides) ?? new Map(),
    idleMaxMs: config.connectionsMaxIdleMs,
    frameTimeoutMs: config.naruFrameTimeoutMs,
    // As in Kafka, 0 also means no limit.
    requestBytesInFlightMax: config.queuedMaxRequestBytes > 0 ? config.queuedMaxRequestBytes : -1,
  };
}

/** Converts an endpoint to a bind address. As in Java, 0.0.0.0 includes all IPv6 addresses. */
export function listenerAddressOf({ listenerName, host, port, bindHost }: Endpoint): BindAddress {
  return {
    name: listenerName,
    host: host === "0.0.0.0" ? "" : host,
    port,
    ...(bindHost && { bindHost }),
  };
}

function listenerLimitsOf({ listeners, layers }: ListeningNode): NetworkLimits["byListener"] {
  const protectedListener =
    listeners.listeners.length > 1 ? listeners.interBrokerListenerName : undefined;
  return new Map(
    [...listeners.listeners, ...listeners.controllerListeners].map(({ listenerName }) => {
      const overrides = listenerOverrides(layers, listenerName);
      return [
        listenerName,
        {
          connectionsMax: overrides.maxConnections,
          creationRateMax: overrides.maxConnectionCreationRate,
          isExemptFromNodeLimits: listenerName === protectedListener,
        },
      ];
    }),
  );
}
