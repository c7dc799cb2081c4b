/** `group.consumer.migration.policy`: how a group with members may be converted. */
export type MigrationPolicy = "DISABLED" | "UPGRADE" | "DOWNGRADE" | "BIDIRECTIONAL";

/** What the group coordinator needs of the broker's configuration. It may change at any time. */
export interface GroupConfig {
  readonly initialRebalanceDelayMs: number;
  readonly groupSizeMax: number;
  readonly offsetMetadataBytesMax: number;
  readonly offsetsRetentionMs: number;
  readonly offsetsRetentionCheckIntervalMs: number;
  readonly consumerGroupSizeMax: number;
  /** The names of the allowed assignors. Members that name none get the first. */
  readonly consumerAssignors: readonly [string, ...string[]];
  readonly consumerRegexRefreshIntervalMs: number;
  readonly consumerMigrationPolicy: MigrationPolicy;
  readonly shareGroupSizeMax: number;
  /** Maximum backoff between attempts to initialize share partitions. */
  readonly shareInitializeRetryIntervalMs: number;
}

/** Settings that a consumer or share group may override; else the broker's apply. */
export interface ConsumerGroupConfig {
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  /** The shortest time between two assignments (KIP-1263); 0 for no limit. */
  readonly assignmentIntervalMs: number;
}
