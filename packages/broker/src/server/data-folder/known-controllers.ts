/**
 * `naru-controllers`: the voters of the quorum that this broker follows, one `host:port` a line.
 * The next start asks them, too, when the configured ones are gone. The file also marks the folder
 * as that of a broker, which must never begin a cluster. Apache Kafka ignores it.
 */
import { isDiskError, TextDecoder, type Disk } from "@naru/runtime";
import { replaceFile } from "../../log/checkpoint-file.ts";
import { DataFolderError, RESTORE_CONTROLLER } from "./data-folder-error.ts";
import { BOOTSTRAP_CHECKPOINT } from "./format-folder.ts";
import { METADATA_COPY_FOLDER, METADATA_FOLDER, partitionFoldersIn } from "./partition-folders.ts";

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
    // A broker serves on a full disk. Its next start then has the configured controllers.
    if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
  }
}

/** Refuses to be the controller of a formatted folder whose cluster's metadata is elsewhere. */
export function checkOwnsMetadata(
  disk: Disk,
  path: string,
  { nodeId, isBroker }: { readonly nodeId: number; readonly isBroker: boolean },
): void {
  const known = readKnownControllers(disk, path).join();
  const has = (name: string): boolean => disk.stat(`${path}/${name}`) !== undefined;
  // kafka-storage.sh leaves the metadata log of static voters to their first start.
  const isUnused = (): boolean =>
    has(BOOTSTRAP_CHECKPOINT) && partitionFoldersIn(disk, path).length === 0;
  if (known === "" && (has(METADATA_FOLDER) || isUnused())) return;
  if (has(METADATA_COPY_FOLDER)) {
    throw new DataFolderError(
      "WRONG_OWNER",
      `${path} belongs to one of several combined nodes, so it cannot start as a standalone ` +
        `cluster. Start it with --voters or controller.quorum.voters. The voters are at ${known}.`,
    );
  }
  const found =
    known === ""
      ? `a previously used directory without ${METADATA_FOLDER}`
      : "a broker's data directory";
  const controllers = `--controllers ${known === "" ? "HOST:PORT" : known}`;
  const advice = isBroker
    ? `Start the broker with its controllers: naru start ${controllers} --node-id ${nodeId} --data-dir ${path}`
    : `Run the controllers with 'naru quorum start', and start the brokers with ${controllers} (this also works with --brokers).`;
  throw new DataFolderError(
    "WRONG_OWNER",
    `${path}: found ${found}, so its controllers run elsewhere and it cannot start as a standalone cluster. ${advice}` +
      (known === "" ? ` ${RESTORE_CONTROLLER}` : ""),
  );
}
