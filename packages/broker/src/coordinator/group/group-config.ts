/** `group.consumer.migration.policy`: the conversions allowed for a non-empty group. */
export type MigrationPolicy = "DISABLED" | "UPGRADE" | "DOWNGRADE" | "BIDIRECTIONAL";

/** The broker settings that the group coordinator uses. They can change at runtime. */
export interface GroupConfig {
  readonly initialRebalanceDelayMs: number;
  readonly groupSizeMax: number;
  readonly offsetMetadataBytesMax: number;
  /** Returns the retention time of a topic's committed offsets. */
  readonly offsetsRetentionMs: (topic: string) => number;
  /** When the data was restored from a backup, or 0. No offset's retention starts earlier. */
  readonly restoredAtMs: number;
  readonly offsetsRetentionCheckIntervalMs: number;
  readonly consumerGroupSizeMax: number;
  /** The enabled assignors. The first is the default. */
  readonly consumerAssignors: readonly [string, ...string[]];
  readonly consumerRegexRefreshIntervalMs: number;
  readonly consumerMigrationPolicy: MigrationPolicy;
  readonly shareGroupSizeMax: number;
  /** Maximum backoff between attempts to initialize share partitions. */
  readonly shareInitializeRetryIntervalMs: number;
}

/** The broker defaults that a consumer or share group can override. */
export interface ConsumerGroupConfig {
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  /** Minimum interval between assignments (KIP-1263), or 0 for no limit. */
  readonly assignmentIntervalMs: number;
}
