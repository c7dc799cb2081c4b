import type { UnknownTaggedField } from "@naru/protocol";
import type { MetadataRecord, MetadataRecordOf } from "./metadata-record.ts";
import { SortedMap } from "./sorted-map.ts";

/**
 * Metadata records that Naru does not support yet: the latest of each type and key. Snapshots
 * include them unchanged, so that nothing is lost when Apache Kafka reopens the directory.
 */
export interface UnsupportedRecords {
  readonly controllers: SortedMap<number, MetadataRecord>;
  readonly delegationTokens: SortedMap<string, MetadataRecord>;
  /** Tagged fields that a newer Kafka added to supported records. See `TagOwner`. */
  readonly unknownTags: SortedMap<string, readonly UnknownTaggedField[]>;
}

/**
 * The owner of unknown tagged fields: a configuration value, a feature or the producer ids.
 * Brokers, topics and partitions store their own. Tags of change records are dropped, because a
 * snapshot has no change records and the same tag means a different field in the full record.
 */
export type TagOwner =
  | { readonly of: "config"; readonly type: number; readonly name: string; readonly key: string }
  | { readonly of: "feature"; readonly name: string }
  | { readonly of: "producer ids" };

export const noUnsupportedRecords: UnsupportedRecords = {
  controllers: SortedMap.empty(),
  delegationTokens: SortedMap.empty(),
  unknownTags: SortedMap.empty(),
};

/** Stores the unknown tagged fields of the latest record. Usually there are none. */
export function withTags(
  preserved: UnsupportedRecords,
  owner: TagOwner,
  tags: readonly UnknownTaggedField[],
): UnsupportedRecords {
  const id = tagOwnerId(owner);
  if (tags.length > 0) return { ...preserved, unknownTags: preserved.unknownTags.set(id, tags) };
  if (preserved.unknownTags.get(id) === undefined) return preserved;
  return { ...preserved, unknownTags: preserved.unknownTags.delete(id) };
}

export function tagsOf(
  preserved: UnsupportedRecords,
  owner: TagOwner,
): readonly UnknownTaggedField[] {
  return preserved.unknownTags.size === 0
    ? []
    : (preserved.unknownTags.get(tagOwnerId(owner)) ?? []);
}

/** Drops the tagged fields of all configuration values of a removed resource. */
export function withoutConfigTags(
  preserved: UnsupportedRecords,
  resource: { readonly type: number; readonly name: string },
): UnsupportedRecords {
  const prefix = configTagPrefix(resource);
  let { unknownTags } = preserved;
  for (const id of preserved.unknownTags.keys()) {
    if (id.startsWith(prefix)) unknownTags = unknownTags.delete(id);
  }
  return unknownTags === preserved.unknownTags ? preserved : { ...preserved, unknownTags };
}

function tagOwnerId(owner: TagOwner): string {
  if (owner.of === "config") return configTagPrefix(owner) + owner.key;
  return owner.of === "feature" ? `feature ${owner.name}` : owner.of;
}

/** A zero byte terminates the name, since no resource name contains one. */
function configTagPrefix({ type, name }: { type: number; name: string }): string {
  return `config ${type} ${name}\0`;
}

export function withController(
  preserved: UnsupportedRecords,
  record: MetadataRecordOf<"RegisterControllerRecord">,
): UnsupportedRecords {
  return {
    ...preserved,
    controllers: preserved.controllers.set(record.record.controllerId, record),
  };
}

export function withoutController(preserved: UnsupportedRecords, id: number): UnsupportedRecords {
  return { ...preserved, controllers: preserved.controllers.delete(id) };
}

export function withDelegationToken(
  preserved: UnsupportedRecords,
  record: MetadataRecordOf<"DelegationTokenRecord">,
): UnsupportedRecords {
  const delegationTokens = preserved.delegationTokens.set(record.record.tokenId, record);
  return { ...preserved, delegationTokens };
}

export function withoutDelegationToken(
  preserved: UnsupportedRecords,
  tokenId: string,
): UnsupportedRecords {
  return { ...preserved, delegationTokens: preserved.delegationTokens.delete(tokenId) };
}
