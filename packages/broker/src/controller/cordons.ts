/**
 * Cordoned log directories (KIP-1066). `cordoned.log.dirs` lists paths, which only the broker can
 * map to directory ids. The broker reports the ids in its heartbeats, and the controller stores
 * them in the broker's registration.
 */
import type { BrokerImage } from "../metadata/brokers-image.ts";
import { METADATA_VERSION_CORDONS, metadataVersionName } from "../metadata/feature-levels.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import { draftRecord, type MetadataRecordDraft } from "../metadata/metadata-record.ts";

/** Returns the record that stores a heartbeat's cordoned directories, if they have changed. */
export function cordonRecords(
  { features }: MetadataImage,
  { id, epoch, cordonedDirectories }: BrokerImage,
  reported: readonly string[] | null = null,
): MetadataRecordDraft[] {
  if (reported === null || features.metadataVersion < METADATA_VERSION_CORDONS) return [];
  if (reported.toSorted().join() === (cordonedDirectories ?? []).toSorted().join()) return [];
  const change = { brokerId: id, brokerEpoch: epoch, fenced: 0, cordonedLogDirs: reported };
  return [draftRecord("BrokerRegistrationChangeRecord", 3, change)];
}

/** Returns Kafka's error if `cordoned.log.dirs` is set and metadata.version is too low for it. */
export function cordonedDirsError(
  { features }: MetadataImage,
  updates: readonly { readonly name: string; readonly value: string | null }[],
): { readonly error: "INVALID_CONFIG"; readonly message: string } | undefined {
  const isSet = updates.some(({ name, value }) => name === "cordoned.log.dirs" && value !== null);
  if (!isSet || features.metadataVersion >= METADATA_VERSION_CORDONS) return undefined;
  const message =
    "The cordoned.log.dirs configuration value cannot be set because it requires " +
    `metadata.version >= ${metadataVersionName(METADATA_VERSION_CORDONS)}`;
  return { error: "INVALID_CONFIG", message };
}
