import * as path from "node:path";
import { pathToFileURL } from "node:url";
import { messageOf } from "@naru/runtime";

/** Imports a module that the user named on the command line. */
export async function importUserModule<Exports>(file: string): Promise<Exports> {
  try {
    return (await import(pathToFileURL(path.resolve(file)).href)) as Exports;
  } catch (cause) {
    throw new Error(`${file} could not be imported: ${messageOf(cause)}`, { cause });
  }
}
