// Builds the metadata logs of a quorum of three.
import { encodeMetadataRecord } from "@naru/protocol/messages/metadata-records";
import type { Disk } from "@naru/runtime";
import { replaceFile } from "../../log/checkpoint-file.ts";
import { bootstrapRecords, dynamicQuorum } from "../data-directory/format-directory.ts";
import { kraftVoters } from "./control-records.ts";
import { encodeControlBatch, encodeMetadataBatch } from "./metadata-batch.ts";
import { newSegment } from "./metadata-segments.ts";
import type { Quorum } from "./snapshot-file.ts";

/** Returns voters 1 to 3 on the hosts `<prefix>1` to `<prefix>3`. */
export function votersAt(prefix: string): NonNullable<Quorum["voters"]> {
  const voters = [1, 2, 3].map((voterId) => ({
    voterId,
    voterDirectoryId: `AAAAAAAAAAAAAAAAAAA${voterId}AQ`,
    endpoints: [{ name: "CONTROLLER", host: `${prefix}${voterId}`, port: 9093 }],
  }));
  return dynamicQuorum(voters).voters!;
}

/** Returns one batch of one record for each digit, which is its epoch. The first has the voters. */
export function batchesOf(epochs: string, timestampMs = 1_000): Uint8Array[] {
  return Array.from(epochs, (digit, baseOffset) => {
    const position = { baseOffset, epoch: Number(digit), timestampMs };
    if (baseOffset === 0) return encodeControlBatch([kraftVoters(votersAt("old"))], position);
    return encodeMetadataBatch([encodeMetadataRecord(bootstrapRecords()[0]!)], position);
  });
}

/** Writes the batches as the only segment of a directory. */
export function writeLog(
  disk: Disk,
  directory: string,
  batches: readonly Uint8Array[],
): Promise<void> {
  disk.makeFolder(directory);
  return replaceFile(disk, newSegment(directory, 0).path, Buffer.concat(batches));
}
