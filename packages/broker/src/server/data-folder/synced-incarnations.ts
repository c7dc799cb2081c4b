/**
 * `naru-synced-incarnations`: the incarnation ids of the last broker processes that used this data
 * directory, one a line.
 *
 *   <incarnation id> journal       it counted only synced records (`naru.acks.all.flush=disk`)
 *   <incarnation id> page-cache    it did not
 *
 * A version of Naru without a journal writes the bare id for the first kind, and recognizes only
 * that. It cannot replay the journal, and so it registers as unclean after one of these lines.
 *
 * A process of the first kind lacks nothing below the high watermark, however it ended. So unless a
 * log is damaged, the next one names its broker epoch as after a clean stop, and stays eligible to
 * lead (KIP-966). The file has ids and not epochs so that it can be written before the
 * registration: no crash falls between the two.
 *
 * When the last registered process is not in the file, the directory is an older copy. A copy that
 * was made while that same process ran is not noticed.
 *
 * Apache Kafka ignores the file.
 */
import { TextDecoder, type Disk } from "@naru/runtime";
import type { BrokerImage } from "../../metadata/brokers-image.ts";
import type { DataFolder } from "./data-folder.ts";

const SYNCED_INCARNATIONS = "naru-synced-incarnations";
const FILE_BYTES_MAX = 4_096;
const SYNCED = " journal";
const UNSYNCED = " page-cache";

/** What a data directory knows about the process that last registered as its broker. */
export interface LastIncarnation {
  /** It stopped cleanly, or had synced all that it acknowledged. */
  readonly isSynced: boolean;
  /** It did not use this directory, or used a later state of it. */
  readonly isUnknown: boolean;
  readonly registered: Pick<BrokerImage, "epoch" | "incarnationId"> | undefined;
}

/** `registered` is this broker's last registration in the metadata. */
export function readLastIncarnation(
  disk: Disk,
  folder: Pick<DataFolder, "path" | "cleanShutdown">,
  registered: LastIncarnation["registered"],
): LastIncarnation {
  if (registered === undefined) return { isSynced: false, isUnknown: false, registered };
  const cleanEpoch = folder.cleanShutdown?.brokerEpoch ?? -1;
  const lines = readLines(disk, `${folder.path}/${SYNCED_INCARNATIONS}`);
  const line = lines?.find((each) => each.startsWith(registered.incarnationId));
  const kind = line?.slice(registered.incarnationId.length);
  const isSynced = cleanEpoch === registered.epoch || kind === SYNCED || kind === "";
  const isOlder =
    lines === undefined ? cleanEpoch >= 0 && cleanEpoch < registered.epoch : line === undefined;
  return { isSynced, isUnknown: !isSynced && isOlder, registered };
}

/** Notes a new process in the file. The last one stays, in case the new one never registers. */
export async function writeIncarnation(
  disk: Disk,
  folder: Pick<DataFolder, "path" | "writeWhenRoom">,
  next: { readonly incarnationId: string; readonly isSynced: boolean },
  last: LastIncarnation,
): Promise<void> {
  const all = last.registered === undefined ? [next] : [{ ...last, ...last.registered }, next];
  const lines = all.map(
    ({ incarnationId, isSynced }) => incarnationId + (isSynced ? SYNCED : UNSYNCED),
  );
  if (await folder.writeWhenRoom(SYNCED_INCARNATIONS, `${lines.join("\n")}\n`)) return;
  // A broker starts on a full disk, too. Until there is space, a kill counts as unclean, and the
  // outdated file must not make the directory look like an older copy.
  const path = `${folder.path}/${SYNCED_INCARNATIONS}`;
  if (disk.stat(path) === undefined) return;
  await disk.unlink(path);
  await disk.syncFolder(folder.path);
}

function readLines(disk: Disk, path: string): string[] | undefined {
  if (disk.stat(path) === undefined) return undefined;
  return new TextDecoder().decode(disk.readWhole(path, FILE_BYTES_MAX)).split("\n");
}
