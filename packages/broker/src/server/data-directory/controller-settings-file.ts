/**
 * Two files, each a JSON object of controller settings. Apache Kafka ignores both.
 *
 *   naru-controller-settings.json   the settings of the controller that last ran in this directory,
 *                                   or that this broker last followed. Used when that controller
 *                                   is replaced.
 *   naru-inherited-settings.json    the defaults that a restored controller loads at every start.
 */
import { decodeText } from "@naru/config";
import { messageOf, TextDecoder, type Disk } from "@naru/runtime";
import { controllerSettingsOf, type ControllerSettings } from "../../config/controller-settings.ts";
import { readIfExists } from "../../log/checkpoint-file.ts";
import { DataFolderError } from "./data-directory-error.ts";
import type { DataDirectory } from "./data-directory.ts";

export const CONTROLLER_SETTINGS = "naru-controller-settings.json";
export const INHERITED_SETTINGS = "naru-inherited-settings.json";
const FILE_BYTES_MAX = 1_048_576;

/** Returns the text of a settings file. */
export function formatSettings(settings: ControllerSettings): string {
  return `${JSON.stringify(settings, undefined, 2)}\n`;
}

/** Returns undefined if the file does not exist. Throws if it is damaged. */
export function readSettings(disk: Disk, file: string): ControllerSettings | undefined {
  const bytes = readIfExists(disk, file, FILE_BYTES_MAX);
  if (bytes === undefined) return undefined;

  try {
    const text = decodeText(bytes, file);
    if (!text.trimStart().startsWith("{")) throw new Error("it does not start with a brace");
    const entries = Object.entries(JSON.parse(text) as object);

    const settings = controllerSettingsOf(
      new Map(entries.map(([key, value]) => [key, String(value)])),
    );
    const unknown = entries.find(([key]) => !Object.hasOwn(settings, key));
    if (unknown !== undefined) throw new Error(`${unknown[0]} is not a controller setting`);
    return settings;
  } catch (cause) {
    throw new DataFolderError(
      "DAMAGED",
      `${file} is not a JSON object of controller settings (${messageOf(cause)}). Correct the ` +
        "file, or delete it and pass the settings with --set.",
      { cause },
    );
  }
}

/** Records the settings of the current controller, or that they are unknown. */
export async function recordSettings(
  disk: Disk,
  directory: Pick<DataDirectory, "path" | "writeOrPostpone">,
  settings: ControllerSettings | undefined,
): Promise<void> {
  const file = `${directory.path}/${CONTROLLER_SETTINGS}`;
  if (settings !== undefined) {
    const text = formatSettings(settings);
    if (text === new TextDecoder().decode(readIfExists(disk, file, FILE_BYTES_MAX))) return;
    if (await directory.writeOrPostpone(CONTROLLER_SETTINGS, text)) return;
  }
  // Delete the file, because missing settings cause a warning but stale ones would be trusted.
  if (disk.stat(file) !== undefined) await disk.unlink(file);
}
