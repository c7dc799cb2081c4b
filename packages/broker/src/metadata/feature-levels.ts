/** The metadata.version levels that Naru reads and writes, with their Kafka names. */
export const metadataVersions = {
  25: "4.0-IV3",
  26: "4.1-IV0",
  27: "4.1-IV1",
  28: "4.2-IV0",
  29: "4.2-IV1",
  30: "4.3-IV0",
  31: "4.4-IV0",
  32: "4.4-IV1",
  33: "4.4-IV2",
} as const satisfies Record<number, string>;

/** The name of the feature whose level is the metadata version. */
export const METADATA_VERSION = "metadata.version";
export const KRAFT_VERSION = "kraft.version";
/** Level 1 enables the consumer rebalance protocol (KIP-848). */
export const GROUP_VERSION = "group.version";
export const ELIGIBLE_LEADER_REPLICAS = "eligible.leader.replicas.version";
/** Level 1 enables share groups (KIP-932). */
export const SHARE_VERSION = "share.version";
/** The first share.version with dead-letter topics (KIP-1191). */
export const SHARE_VERSION_DEAD_LETTERS = 2;
/** Level 1 enables streams groups (KIP-1071), which Naru does not support. */
export const STREAMS_VERSION = "streams.version";
export const TRANSACTION_VERSION = "transaction.version";

export const METADATA_VERSION_MIN = 25;
export const METADATA_VERSION_MAX = 33;
/** The first metadata.version with cordoned directories (KIP-1066). */
export const METADATA_VERSION_CORDONS = 30;
/** The first metadata.version in which the host of an ACL can be a CIDR range. */
export const METADATA_VERSION_CIDR_ACLS = 32;
/** The first metadata.version with UnregisterControllerRecord. */
export const METADATA_VERSION_UNREGISTER_CONTROLLER = 33;

export interface FeatureLevel {
  readonly name: string;
  readonly level: number;
}

/**
 * The feature levels of a new data directory, which every Apache Kafka 4.x can open. With
 * transaction.version 2, every transaction bumps the epoch (KIP-890), so a delayed request cannot
 * affect a later transaction.
 */
export const featuresOfNewDirectories: readonly FeatureLevel[] = [
  { name: METADATA_VERSION, level: 25 },
  { name: GROUP_VERSION, level: 1 },
  { name: TRANSACTION_VERSION, level: 2 },
];

/** A dedicated controller bootstraps with ELR enabled (KIP-966), as Kafka does since 4.1. */
export const featuresOfNewControllers: readonly FeatureLevel[] = [
  ...featuresOfNewDirectories,
  { name: ELIGIBLE_LEADER_REPLICAS, level: 1 },
];

export interface FeatureRange {
  readonly min: number;
  readonly max: number;
}

/**
 * The features that Naru supports, with their level ranges. Other finalized features are preserved
 * in the data directory but not advertised to clients.
 */
export const supportedFeatureRanges: ReadonlyMap<string, FeatureRange> = new Map([
  [ELIGIBLE_LEADER_REPLICAS, { min: 0, max: 1 }],
  [GROUP_VERSION, { min: 0, max: 1 }],
  [KRAFT_VERSION, { min: 0, max: 1 }],
  [METADATA_VERSION, { min: METADATA_VERSION_MIN, max: METADATA_VERSION_MAX }],
  [SHARE_VERSION, { min: 0, max: 2 }],
  [TRANSACTION_VERSION, { min: 0, max: 2 }],
]);

/**
 * The levels that a broker registers with `naru.allow.streams.version`. The controller then accepts
 * the broker, although it does not implement the streams group APIs.
 */
export const featuresWithStreams: ReadonlyMap<string, FeatureRange> = new Map([
  ...supportedFeatureRanges,
  [STREAMS_VERSION, { min: 0, max: 1 }],
]);

/** All features of Apache Kafka 4.4. */
export const kafkaFeatures: ReadonlySet<string> = new Set([
  ELIGIBLE_LEADER_REPLICAS,
  GROUP_VERSION,
  KRAFT_VERSION,
  METADATA_VERSION,
  SHARE_VERSION,
  STREAMS_VERSION,
  TRANSACTION_VERSION,
]);

/**
 * Returns Kafka's name for a metadata.version level, such as "4.0-IV3", or the number if the level
 * is unknown.
 */
export function metadataVersionName(level: number): string {
  return (metadataVersions as Record<number, string>)[level] ?? String(level);
}

/**
 * Returns the RegisterBrokerRecord version to write. Version 4 adds cordoned directories (KIP-1066)
 * and requires Kafka 4.3.
 */
export function registerBrokerRecordVersion(metadataVersion: number): number {
  return metadataVersion >= METADATA_VERSION_CORDONS ? 4 : 3;
}

/** The PartitionRecord and PartitionChangeRecord version that has directories and the ELR. */
export const PARTITION_RECORD_VERSION = 2;

/** Returns whether a downgrade crosses a level whose records the lower level cannot represent. */
export function isMetadataDowngradeLossy(from: number, to: number): boolean {
  return [
    METADATA_VERSION_CORDONS,
    METADATA_VERSION_CIDR_ACLS,
    METADATA_VERSION_UNREGISTER_CONTROLLER,
  ].some((level) => to < level && level <= from);
}
