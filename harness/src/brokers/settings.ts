import * as fs from "node:fs";
import * as path from "node:path";
import { newDirectory } from "../temp-directories.ts";

export type Settings = Readonly<Record<string, string | number | boolean>>;

/** Writes a properties file, and returns its path. */
export function writeProperties(file: string, settings: Settings): string {
  const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}\n`);
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, lines.join(""));
  return file;
}

/** Writes server.properties to a new temporary directory, and returns its path. */
export function serverProperties(settings: Settings): string {
  return writeProperties(path.join(newDirectory("properties"), "server.properties"), settings);
}

/** Returns the settings as flags of `naru start`. */
export function setFlags(settings: Settings): string[] {
  return Object.entries(settings).flatMap(([key, value]) => ["--set", `${key}=${value}`]);
}
