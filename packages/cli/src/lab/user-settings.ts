import { brokerConfigs, groupConfigs, topicConfigs } from "@naru/broker/tools";
import { isIdentityKey, readSettings, SettingKeys, type Setting } from "@naru/lab/tools";
import type { Io } from "../io.ts";
import type { Services } from "../services.ts";

/** All known client, topic, group and broker configuration keys. */
export const settingKeys = new SettingKeys({
  topic: topicConfigs,
  group: groupConfigs,
  broker: brokerConfigs,
});

/** Reads the settings in a user's file, and warns about keys that the lab cannot apply. */
export async function settingsInFile(
  name: string,
  services: Services,
  io: Io,
): Promise<readonly Setting[]> {
  const file = { name, text: await services.readText(name), env: process.env };
  const { settings, unusedKeys, notes } = readSettings(file, settingKeys);
  warnUnused(name, unusedKeys, io);
  for (const note of notes) io.err(`${name}: ${note}`);
  return settings;
}

export function warnUnused(file: string, keys: readonly string[], io: Io): void {
  if (keys.length > 0) io.err(`${file}: the lab does not use ${keys.join(", ")}.`);
}

/** Parses a `KEY=VALUE` argument into the settings that it selects. */
export function settingsInArgument(arg: string): Setting[] {
  const [, key, value = ""] = /^([^=]+)=(.*)$/.exec(arg) ?? [];
  if (key === undefined) throw new Error(`found '${arg}', expected KEY=VALUE, as in linger.ms=20.`);
  const settings = isIdentityKey(key) ? [] : settingKeys.resolve({ key, value, source: arg });
  if (settings.length > 0) return settings;
  throw new Error(
    `${key} is not a setting that the lab can vary, expected one that tunes Naru's client, a topic or a broker.`,
  );
}

/** Parses a `KEY=VALUE,VALUE,...` argument into the settings for each distinct value. */
export function sweptSettings(arg: string): Setting[][] {
  const [, key, list] = /^([^=]+)=(.+)$/.exec(arg) ?? [];
  if (list === undefined)
    throw new Error(`found '${arg}', expected a key with values, as in linger.ms=0,5,20.`);
  return [...new Set(list.split(","))].map((value) => settingsInArgument(`${key}=${value}`));
}
