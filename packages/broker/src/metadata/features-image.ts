import {
  ELIGIBLE_LEADER_REPLICAS,
  METADATA_VERSION,
  supportedFeatureRanges,
  SHARE_VERSION,
  SHARE_VERSION_DEAD_LETTERS,
  TRANSACTION_VERSION,
} from "./feature-levels.ts";
import type { FeatureLevelRecord } from "@naru/protocol/messages/feature-level-record";
import type { UnsupportedRecords } from "./unsupported-records.ts";
import { tagsOf } from "./unsupported-records.ts";
import type { MetadataRecordDraft } from "./metadata-record.ts";
import { draftRecord } from "./metadata-record.ts";
import { SortedMap } from "./sorted-map.ts";

/** The cluster's finalized features, except kraft.version, which the Raft log itself stores. */
export interface FeaturesImage {
  /** 0 until the log sets a version. */
  readonly metadataVersion: number;
  /** All other features with a level above 0, including those that Naru does not support. */
  readonly levels: SortedMap<string, number>;
}

export const noFeatures: FeaturesImage = { metadataVersion: 0, levels: SortedMap.empty() };

export function replayFeatureLevel(
  features: FeaturesImage,
  { name, featureLevel }: FeatureLevelRecord,
): FeaturesImage {
  if (name === METADATA_VERSION) return { ...features, metadataVersion: featureLevel };
  const levels =
    featureLevel === 0 ? features.levels.delete(name) : features.levels.set(name, featureLevel);
  return { ...features, levels };
}

/**
 * Yields the records for the finalized features. metadata.version comes first, because it
 * determines how all other records are read.
 */
export function* featureRecords(
  features: FeaturesImage,
  preserved: UnsupportedRecords,
): Generator<MetadataRecordDraft> {
  const record = (name: string, featureLevel: number): MetadataRecordDraft => {
    const unknownTaggedFields = tagsOf(preserved, { of: "feature", name });
    return draftRecord("FeatureLevelRecord", 0, { name, featureLevel, unknownTaggedFields });
  };
  if (features.metadataVersion !== 0) {
    yield record(METADATA_VERSION, features.metadataVersion);
  }
  for (const [name, level] of features.levels) yield record(name, level);
}

/**
 * Returns whether eligible leader replicas (KIP-966) are enabled. These are replicas that left the
 * ISR while it was below min.insync.replicas.
 */
export function elrEnabled(features: FeaturesImage): boolean {
  return (features.levels.get(ELIGIBLE_LEADER_REPLICAS) ?? 0) >= 1;
}

/** Returns whether share groups can have dead-letter topics (KIP-1191). */
export function deadLettersEnabled(features: FeaturesImage): boolean {
  return (features.levels.get(SHARE_VERSION) ?? 0) >= SHARE_VERSION_DEAD_LETTERS;
}

/** Returns the level of transaction.version, or 0 if it is not finalized. */
export function transactionVersionOf(features: FeaturesImage): number {
  return features.levels.get(TRANSACTION_VERSION) ?? 0;
}

/** Returns the finalized features that this broker supports, which it advertises to clients. */
export function supportedFinalizedFeatures(features: FeaturesImage): Map<string, number> {
  const supported = new Map<string, number>();
  if (features.metadataVersion !== 0) supported.set(METADATA_VERSION, features.metadataVersion);
  for (const [name, level] of features.levels) {
    if (supportedFeatureRanges.has(name)) supported.set(name, level);
  }
  return supported;
}

/** Returns the finalized features that Naru does not support, which are logged at startup. */
export function unsupportedFinalizedFeatures(features: FeaturesImage): Map<string, number> {
  return new Map([...features.levels].filter(([name]) => !supportedFeatureRanges.has(name)));
}
