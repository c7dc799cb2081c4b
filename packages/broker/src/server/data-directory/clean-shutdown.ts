/**
 * `.kafka_cleanshutdown` is written by a clean shutdown, and removed by the next startup before any
 * other write. If it exists, log recovery is skipped. Otherwise each log is scanned from its
 * recovery point.
 *
 *   {"version":0,"brokerEpoch":9,"naruMetadataEndOffset":57}
 *
 * `brokerEpoch` is the broker's epoch at shutdown. Without it, a controller with eligible leader
 * replicas (KIP-966) assumes that the broker has lost acknowledged records. Kafka ignores unknown
 * fields, such as `naruMetadataEndOffset`.
 */
import { TextDecoder, type Disk } from "@naru/runtime";
import { readIfExists } from "../../log/checkpoint-file.ts";

const FILE_BYTES_MAX = 65_536;

export const CLEAN_SHUTDOWN = ".kafka_cleanshutdown";

/** The content of the file after a clean stop. */
export interface CleanShutdown {
  /** -1 if the file does not contain an epoch. */
  readonly brokerEpoch: number;
  /** The end of the embedded controller's log. Kafka and earlier releases do not record it. */
  readonly metadataEndOffset?: number | undefined;
}

export function formatCleanShutdown({ brokerEpoch, metadataEndOffset }: CleanShutdown): string {
  return JSON.stringify({ version: 0, brokerEpoch, naruMetadataEndOffset: metadataEndOffset });
}

/** Reads the file, if it exists. As in Kafka, a malformed file still indicates a clean shutdown. */
export function readCleanShutdown(disk: Disk, dataPath: string): CleanShutdown | undefined {
  const bytes = readIfExists(disk, `${dataPath}/${CLEAN_SHUTDOWN}`, FILE_BYTES_MAX);
  if (bytes === undefined) return undefined;

  try {
    const fields = JSON.parse(new TextDecoder().decode(bytes)) as Record<string, unknown>;
    const { brokerEpoch, naruMetadataEndOffset: metadataEndOffset } = fields;
    return {
      brokerEpoch: Number.isSafeInteger(brokerEpoch) ? (brokerEpoch as number) : -1,
      ...(typeof metadataEndOffset === "number" && { metadataEndOffset }),
    };
  } catch {
    return { brokerEpoch: -1 };
  }
}

/** Removes the file durably, so that a later crash cannot pass for a clean shutdown. */
export async function removeCleanShutdown(disk: Disk, dataPath: string): Promise<void> {
  await disk.unlink(`${dataPath}/${CLEAN_SHUTDOWN}`);
  await disk.syncFolder(dataPath);
}
