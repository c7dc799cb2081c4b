/**
 * `naru-controllers` lists the voters of this broker's quorum, one `host:port` per line. The next
 * startup falls back to them if the configured controllers are gone. The file also marks the
 * directory as a broker's, which must never bootstrap a cluster. Apache Kafka ignores it.
 */
import { isDiskError, TextDecoder, type Disk } from "@naru/runtime";
import { replaceFile } from "../../log/checkpoint-file.ts";
import {
  DataFolderError,
  LOST_MAJORITY,
  RESTORE_CONTROLLER_ADVICE,
  RESTORE_SINGLE_NODE_ADVICE,
} from "./data-directory-error.ts";
import { BOOTSTRAP_CHECKPOINT } from "./format-directory.ts";
import {
  METADATA_COPY_DIRECTORY,
  METADATA_DIRECTORY,
  partitionDirectoriesIn,
} from "./partition-directories.ts";

const KNOWN_CONTROLLERS = "naru-controllers";
const FILE_BYTES_MAX = 65_536;

export function readKnownControllers(disk: Disk, path: string): string[] {
  const file = `${path}/${KNOWN_CONTROLLERS}`;
  if (disk.stat(file) === undefined) return [];
  return new TextDecoder().decode(disk.readWhole(file, FILE_BYTES_MAX)).match(/^\S+:\d+$/gm) ?? [];
}

export async function writeKnownControllers(
  disk: Disk,
  path: string,
  servers: readonly string[],
): Promise<void> {
  if (readKnownControllers(disk, path).join() === servers.join()) return;
  try {
    await replaceFile(disk, `${path}/${KNOWN_CONTROLLERS}`, Buffer.from(`${servers.join("\n")}\n`));
  } catch (error) {
    // The broker must keep running on a full disk. The next startup uses the configured
    // controllers.
    if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
  }
}

/** Throws if the directory's metadata belongs to other controllers, so it cannot run standalone. */
export function checkOwnsMetadata(
  disk: Disk,
  path: string,
  { nodeId, isBroker }: { readonly nodeId: number; readonly isBroker: boolean },
): void {
  const knownVoters = readKnownControllers(disk, path).join();
  const has = (name: string): boolean => disk.stat(`${path}/${name}`) !== undefined;
  // With static voters, kafka-storage.sh creates no metadata log. The first startup does.
  const isUnused = (): boolean =>
    has(BOOTSTRAP_CHECKPOINT) && partitionDirectoriesIn(disk, path).length === 0;
  if (knownVoters === "" && (has(METADATA_DIRECTORY) || isUnused())) return;
  if (has(METADATA_COPY_DIRECTORY)) {
    throw new DataFolderError(
      "WRONG_OWNER",
      `${path} belongs to one of several combined nodes, so it cannot start as a standalone ` +
        `cluster. Start it with --voters or controller.quorum.voters. The voters are at ${knownVoters}. ` +
        LOST_MAJORITY,
    );
  }

  const found =
    knownVoters === ""
      ? `a previously used directory without ${METADATA_DIRECTORY}, so its metadata is lost or its controllers run elsewhere,`
      : "a broker's data directory, so its controllers run elsewhere";
  const controllers = `--controllers ${knownVoters === "" ? "HOST:PORT" : knownVoters}`;
  const advice = isBroker
    ? `Start the broker with its controllers: naru start ${controllers} --node-id ${nodeId} --data-dir ${path}`
    : `Run the controllers with 'naru quorum start', and start the brokers with ${controllers} (this also works with --brokers).`;
  throw new DataFolderError(
    "WRONG_OWNER",
    `${path}: found ${found} and it cannot start as a standalone cluster. ${advice}` +
      (knownVoters === "" ? ` ${RESTORE_CONTROLLER_ADVICE} ${RESTORE_SINGLE_NODE_ADVICE}` : ""),
  );
}
