import { ConfigError, parseProperties, type ConfigEntry } from "@naru/config";
import type { StartOptions } from "./start-options.ts";

const folderKeys = ["log.dirs", "log.dir"];

/** The settings of file and --set, in the order in which a later one wins. */
export async function configEntries(
  options: StartOptions,
  readText: (path: string) => Promise<string>,
): Promise<ConfigEntry[]> {
  const fromFile = options.config === undefined ? [] : await fileEntries(options.config, readText);
  // A flag wins over what it stands for.
  const replaced = [
    ...(options.dataDir !== undefined || options.memory ? folderKeys : []),
    ...(options.port === undefined ? [] : ["listeners"]),
  ];
  // The advertised addresses of a file belong to its listeners, those of --set to --port.
  const replacedOfFile = options.port === undefined ? [] : ["advertised.listeners"];
  return [
    ...fromFile.filter(({ key }) => !replacedOfFile.includes(key)),
    ...setEntries(options.set),
  ].filter(({ key }) => !replaced.includes(key));
}

/** Whether the configuration says where the data is. */
export function namesFolder(entries: readonly ConfigEntry[]): boolean {
  return entries.some(({ key }) => folderKeys.includes(key));
}

/** Whether the configuration says where to listen. */
export function namesListeners(entries: readonly ConfigEntry[]): boolean {
  return entries.some(({ key }) => key === "listeners");
}

async function fileEntries(
  file: string,
  readText: (path: string) => Promise<string>,
): Promise<ConfigEntry[]> {
  const text = await readText(file);
  return parseProperties(text).map(({ key, value, line }) => ({
    key,
    value,
    source: `${file} line ${line}`,
  }));
}

/** The settings of --set. */
export function setEntries(words: readonly string[]): ConfigEntry[] {
  const wrong = words.filter((word) => word.indexOf("=") < 1);
  if (wrong.length > 0) {
    throw new ConfigError(
      wrong.map((word) => ({
        key: "--set",
        source: "--set",
        problem: `found '${word}', expected KEY=VALUE, such as num.partitions=3.`,
      })),
    );
  }
  return words.map((word) => {
    const equals = word.indexOf("=");
    return { key: word.slice(0, equals).trim(), value: word.slice(equals + 1), source: "--set" };
  });
}
