/** Connection and request limits. `SocketServer.updateLimits` replaces them at runtime. */
export interface NetworkLimits {
  /** `socket.request.max.bytes` */
  readonly requestMaxBytes: number;
  /** `max.connections` */
  readonly connectionsMax: number;
  /** `max.connection.creation.rate`, in connections per second. */
  readonly creationRateMax: number;
  readonly byListener: ReadonlyMap<string, ListenerLimits>;
  /** `max.connections.per.ip` */
  readonly connectionsPerHostMax: number;
  /** `max.connections.per.ip.overrides` */
  readonly connectionsPerHostOverrides: ReadonlyMap<string, number>;
  /** `connections.max.idle.ms`. A negative value disables the timeout. */
  readonly idleMaxMs: number;
  /**
   * `naru.frame.timeout.ms`: the maximum time to receive each 64 KiB of a partial frame. Time
   * during which reading is paused does not count.
   */
  readonly frameTimeoutMs: number;
  /**
   * `queued.max.request.bytes`: the maximum size of partial and waiting frames across all
   * connections, or -1 for no limit.
   */
  readonly requestBytesInFlightMax: number;
  /** Maximum bytes of unsent responses on a connection before the broker stops reading from it. */
  readonly responseBacklogBytes: number;
}

/** Per-listener limits, which apply in addition to the node's limits. */
export interface ListenerLimits {
  readonly connectionsMax: number | undefined;
  readonly creationRateMax: number | undefined;
  /** Exempts the inter-broker listener from node limits, so clients cannot lock out brokers. */
  readonly isExemptFromNodeLimits: boolean;
}

/** Apache Kafka's defaults, plus Naru's for the two limits that Kafka does not have. */
export const defaultNetworkLimits: NetworkLimits = {
  requestMaxBytes: 104_857_600,
  connectionsMax: 2_147_483_647,
  creationRateMax: 2_147_483_647,
  byListener: new Map(),
  connectionsPerHostMax: 2_147_483_647,
  connectionsPerHostOverrides: new Map(),
  idleMaxMs: 600_000,
  frameTimeoutMs: 30_000,
  requestBytesInFlightMax: -1,
  responseBacklogBytes: 1_048_576,
};
