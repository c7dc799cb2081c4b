/**
 * `naru-synced-incarnations` lists the incarnation ids of the last broker processes that used this
 * data directory, one per line.
 *
 *   <incarnation id> journal       acknowledged only synced records (`naru.acks.all.flush=disk`)
 *   <incarnation id> page-cache    also acknowledged unsynced records
 *
 * A Naru version without a journal writes the bare id for the first kind, and recognizes only that
 * form. It cannot replay the journal, so it registers as unclean after either of these lines.
 *
 * A process of the first kind loses nothing below the high watermark, even in a crash. Unless a log
 * is damaged, its successor therefore reports the previous broker epoch, as after a clean shutdown,
 * and remains an eligible leader (KIP-966). The file stores ids instead of epochs so that it can be
 * written before the registration, which leaves no crash window between the two.
 *
 * If the last registered process is not in the file, the directory is an outdated copy. A copy made
 * while that same process was running is not detected.
 *
 * Apache Kafka ignores the file.
 */
import { TextDecoder, type Disk } from "@naru/runtime";
import type { BrokerImage } from "../../metadata/brokers-image.ts";
import type { DataDirectory } from "./data-directory.ts";

const SYNCED_INCARNATIONS = "naru-synced-incarnations";
const FILE_BYTES_MAX = 4_096;
const SYNCED = " journal";
const UNSYNCED = " page-cache";

/** What the data directory records about the last process that registered as its broker. */
export interface LastIncarnation {
  /** The process shut down cleanly, or synced every record that it acknowledged. */
  readonly isSynced: boolean;
  /** The process used another directory, or a newer state of this one. */
  readonly isUnknown: boolean;
  readonly registered: Pick<BrokerImage, "epoch" | "incarnationId"> | undefined;
}

/** Looks up `registered`, this broker's last registration in the metadata, in the file. */
export function readLastIncarnation(
  disk: Disk,
  directory: Pick<DataDirectory, "path" | "cleanShutdown">,
  registered: LastIncarnation["registered"],
): LastIncarnation {
  if (registered === undefined) return { isSynced: false, isUnknown: false, registered };
  const cleanEpoch = directory.cleanShutdown?.brokerEpoch ?? -1;
  const lines = readLines(disk, `${directory.path}/${SYNCED_INCARNATIONS}`);
  const line = lines?.find((each) => each.startsWith(registered.incarnationId));
  const kind = line?.slice(registered.incarnationId.length);
  const isSynced = cleanEpoch === registered.epoch || kind === SYNCED || kind === "";
  const isOlder =
    lines === undefined ? cleanEpoch >= 0 && cleanEpoch < registered.epoch : line === undefined;
  return { isSynced, isUnknown: !isSynced && isOlder, registered };
}

/**
 * Records a new process in the file. Keeps the previous one, in case the new one never registers.
 */
export async function writeIncarnation(
  disk: Disk,
  directory: Pick<DataDirectory, "path" | "writeOrPostpone">,
  next: { readonly incarnationId: string; readonly isSynced: boolean },
  last: LastIncarnation,
): Promise<void> {
  const incarnations =
    last.registered === undefined ? [next] : [{ ...last, ...last.registered }, next];
  const lines = incarnations.map(
    ({ incarnationId, isSynced }) => incarnationId + (isSynced ? SYNCED : UNSYNCED),
  );
  if (await directory.writeOrPostpone(SYNCED_INCARNATIONS, `${lines.join("\n")}\n`)) return;
  // The broker must start even on a full disk. Remove the outdated file, so that the directory is
  // not mistaken for an old copy. Until there is space, a crash counts as unclean.
  const path = `${directory.path}/${SYNCED_INCARNATIONS}`;
  if (disk.stat(path) === undefined) return;
  await disk.unlink(path);
  await disk.syncFolder(directory.path);
}

function readLines(disk: Disk, path: string): string[] | undefined {
  if (disk.stat(path) === undefined) return undefined;
  return new TextDecoder().decode(disk.readWhole(path, FILE_BYTES_MAX)).split("\n");
}
