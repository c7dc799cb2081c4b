/**
 * `naru-synced-incarnations`: the incarnation ids, one a line, of this broker's last lives that
 * counted only synced records (`naru.acks.all.flush=disk`).
 *
 * Such a life lacks nothing below the high watermark, however it ended. So the next one names its
 * broker epoch as after a clean stop, and stays eligible to lead (KIP-966). The file has ids and
 * not epochs so that it can be written before the registration: no crash falls between the two.
 * When anything else has registered from this folder since, no id fits, and the stop counts as
 * unclean.
 *
 * Apache Kafka ignores the file.
 */
import type { Disk } from "@naru/runtime";
import type { BrokerImage } from "../../metadata/brokers-image.ts";
import type { DataFolder } from "./data-folder.ts";

const SYNCED_INCARNATIONS = "naru-synced-incarnations";
const FILE_BYTES_MAX = 4_096;

export interface NewIncarnation {
  readonly incarnationId: string;
  /** Whether it is added to the file. */
  readonly isSynced: boolean;
  /** This broker's last registration in the metadata. */
  readonly registered: Pick<BrokerImage, "epoch" | "incarnationId"> | undefined;
}

/** Returns PreviousBrokerEpoch for the registration: -1 when acknowledged records may be lost. */
export async function beginIncarnation(
  disk: Disk,
  folder: Pick<DataFolder, "path" | "cleanShutdown" | "writeWhenRoom">,
  { incarnationId, isSynced, registered }: NewIncarnation,
): Promise<number> {
  const path = `${folder.path}/${SYNCED_INCARNATIONS}`;
  const hasAll =
    registered !== undefined &&
    (folder.cleanShutdown?.brokerEpoch === registered.epoch ||
      readIds(disk, path).includes(registered.incarnationId));
  if (isSynced) {
    const ids = hasAll ? [registered.incarnationId, incarnationId] : [incarnationId];
    // A broker starts on a full disk, too. Until there is room, a kill counts as unclean.
    await folder.writeWhenRoom(SYNCED_INCARNATIONS, `${ids.join("\n")}\n`);
  }
  return hasAll ? registered.epoch : -1;
}

function readIds(disk: Disk, path: string): string[] {
  if (disk.stat(path) === undefined) return [];
  return new TextDecoder().decode(disk.readWhole(path, FILE_BYTES_MAX)).split("\n");
}
