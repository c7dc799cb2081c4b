import * as path from "node:path";
import { pathToFileURL } from "node:url";
import { messageOf } from "@naru/runtime";

/** Imports a module that the user named on the command line. */
export async function importUserModule<Exports>(file: string): Promise<Exports> {
  try {
    return (await import(pathToFileURL(path.resolve(file)).href)) as Exports;
  } catch (cause) {
    const isUnsupportedTypeScript =
      (cause as NodeJS.ErrnoException | undefined)?.code === "ERR_UNKNOWN_FILE_EXTENSION" &&
      /\.[cm]?ts$/.test(file);
    const reason = isUnsupportedTypeScript
      ? `Node.js ${process.versions.node} cannot run TypeScript. Use 22.18 or later, or pass the compiled file.`
      : messageOf(cause);
    throw new Error(`${file} could not be imported: ${reason}`, { cause });
  }
}
