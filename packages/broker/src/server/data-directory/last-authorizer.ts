/**
 * `naru-authorizer` has one line, the `authorizer.class.name` of the node's last start. Apache
 * Kafka ignores the file. Without it, the recorded settings of the controller apply, so a directory
 * that was never used with an authorizer does not need the file.
 *
 * It protects against a forgotten setting. A start of Apache Kafka is not recorded.
 */
import { ConfigError } from "@naru/config";
import { isErrorNamed, TextDecoder, type Disk } from "@naru/runtime";
import { isCombinedNode, separateMetadataPath } from "../../config/combined-node.ts";
import type { ParsedBrokerConfig } from "../../config/parse-broker-config.ts";
import { readIfExists } from "../../log/checkpoint-file.ts";
import { lastControllerProperty } from "../combined-node/controller-properties.ts";
import { readRebuildMarker } from "../quorum-rebuild/rebuild-marker.ts";
import { CONTROLLER_SETTINGS, readSettings } from "./controller-settings-file.ts";
import { RESTORE_DIRECTORY, type DataDirectory } from "./data-directory.ts";

const FILE_NAME = "naru-authorizer";
const FILE_BYTES_MAX = 4_096;
const KEY = "authorizer.class.name";

/** Throws if the last start had an authorizer, and the settings do not mention one. */
export function checkLastAuthorizer(
  disk: Disk,
  path: string,
  { config, layers }: ParsedBrokerConfig,
): void {
  if (layers.staticConfig.has(KEY) || disk.stat(path)?.kind !== "folder") return;
  // An incomplete restore has its own error.
  if (disk.stat(`${path}/${RESTORE_DIRECTORY}`) !== undefined) return;
  // After a rebuild, the quorum decides, because the operator may have waived the authorizer.
  if (isCombinedNode(config) && readRebuildMarker(disk, path) !== undefined) return;

  const name =
    recordedAuthorizer(disk, path) ??
    controllerAuthorizer(disk, path, separateMetadataPath(config));
  if (name === "") return;

  const problem =
    `${path} was last used with an authorizer, and this start has none, so every client would ` +
    `have full access. Start with --secure or the previous security settings. To disable ` +
    `authorization, start once with an empty ${KEY}: --set ${KEY}= (` +
    `in code: config: { "${KEY}": "" }).`;
  throw new ConfigError([{ key: KEY, problem }]);
}

/** Records the node's authorizer. `name` is empty if it has none. */
export async function recordAuthorizer(
  disk: Disk,
  directory: Pick<DataDirectory, "path" | "writeOrPostpone">,
  name: string,
): Promise<void> {
  const { path } = directory;
  const recorded = recordedAuthorizer(disk, path);

  if (name !== "" || controllerAuthorizer(disk, path) !== "") {
    if (name !== recorded) await directory.writeOrPostpone(FILE_NAME, `${name}\n`);
  } else if (recorded !== undefined) await disk.unlink(`${path}/${FILE_NAME}`);
}

function recordedAuthorizer(disk: Disk, path: string): string | undefined {
  const bytes = readIfExists(disk, `${path}/${FILE_NAME}`, FILE_BYTES_MAX);
  return bytes && new TextDecoder().decode(bytes).trim();
}

/** Returns the authorizer of the controller that the node last ran or followed. */
function controllerAuthorizer(disk: Disk, path: string, metadataPath = path): string {
  try {
    const settings = readSettings(disk, `${path}/${CONTROLLER_SETTINGS}`);
    const name = settings ? settings[KEY] : lastControllerProperty(disk, metadataPath, KEY);
    return name?.trim() ?? "";
  } catch (error) {
    // A damaged settings file does not prevent a start, which replaces it.
    if (isErrorNamed(error, "DataFolderError")) return "";
    throw error;
  }
}
