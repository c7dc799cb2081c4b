import { ONE_UUID, ZERO_UUID } from "@naru/protocol";
import type { BrokerImage } from "../metadata/brokers-image.ts";
import { LOST_DIRECTORY, type PartitionImage } from "../metadata/partition-image.ts";

/**
 * Kafka's special directory ids (KIP-858), which are 0, 1 and 2 as 128-bit numbers. All ids below
 * 100 are reserved.
 */
export const directoryIds = {
  MIGRATING: ZERO_UUID,
  UNASSIGNED: ONE_UUID,
  LOST: LOST_DIRECTORY,
} as const;

/** Returns whether a directory id is one of the 100 reserved ids. */
export function isReservedDirectory(id: string): boolean {
  const bytes = Buffer.from(id, "base64url");
  return bytes.subarray(0, 15).every((byte) => byte === 0) && (bytes[15] ?? 0) < 100;
}

/** Returns the directory id for a new replica: the broker's only directory, or a special id. */
export function defaultDirectory(broker: BrokerImage | undefined): string {
  const [first, ...rest] = broker?.directories ?? [];
  if (first === undefined) return directoryIds.MIGRATING;
  return rest.length === 0 ? first : directoryIds.UNASSIGNED;
}

/** Returns whether a replica's directory is online, which is required to become leader. */
export function isOnlineDirectory(
  broker: BrokerImage | undefined,
  partition: PartitionImage,
  replica: number,
): boolean {
  const directory = partition.directories[partition.replicas.indexOf(replica)];
  if (directory === undefined || directory === directoryIds.LOST) return false;
  if (directory === directoryIds.MIGRATING || directory === directoryIds.UNASSIGNED) return true;
  return broker?.directories.includes(directory) ?? false;
}
