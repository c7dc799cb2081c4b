import { ConfigError, type ConfigProblem } from "@naru/config";
import { isIdentityKey, type SettingKeys } from "../goals/setting-keys.ts";
import type { Setting } from "../goals/settings.ts";
import {
  propertiesEntries,
  type FileEntries,
  type FileEntry,
  type SettingsFile,
} from "./file-entries.ts";
import type { FileKind } from "./file-kinds.ts";
import { isYaml, springEntries } from "./spring-entries.ts";

const PLACEHOLDER = /\$\{|\{\{|<%|^\s*[$@%]\w/;
/** The lab has no table of these programs' keys, so it cannot identify a typo. */
const KINDS_WITHOUT_KEY_TABLE: ReadonlySet<FileKind> = new Set([
  "streams",
  "connect",
  "connector",
  "librdkafka",
]);

/** An entry of a file, with the settings that the lab can apply for it. */
export interface ResolvedEntry extends FileEntry {
  readonly settings: readonly Setting[];
}

/** The validated content of a file. */
export interface Configuration extends FileEntries {
  readonly entries: readonly ResolvedEntry[];
  /** Keys that are set, but whose values could not be read. Their defaults do not apply. */
  readonly unreadableKeys: readonly string[];
}

/** The settings of a file that a measurement applies. */
export interface FileSettings {
  readonly settings: readonly Setting[];
  /** Keys that the lab cannot apply, excluding addresses, credentials, ids and serializers. */
  readonly unusedKeys: readonly string[];
  readonly notes: readonly string[];
}

/** Reads the tuning settings of a file. Throws a ConfigError that locates every invalid value. */
export function readSettings(file: SettingsFile, keys: SettingKeys): FileSettings {
  const { kind, entries, problems, notes } = readConfiguration(file, keys);
  if (problems.length > 0) throw new ConfigError(problems);

  // By default, Spring's listener containers disable auto-commit and commit offsets themselves.
  const implied: Setting[] =
    kind === "spring" ? [{ scope: "consumer", key: "enable.auto.commit", value: "false" }] : [];
  const unused = entries.filter(
    ({ key, settings, scopes }) =>
      settings.length === 0 && (scopes?.length === 0 || !isIdentityKey(key)),
  );
  return {
    settings: [...implied, ...entries.flatMap(({ settings }) => settings)],
    unusedKeys: [...new Set(unused.map(({ name }) => name))],
    notes,
  };
}

/** Reads a file, and returns invalid values as problems. Throws if it cannot be parsed. */
export function readConfiguration(file: SettingsFile, keys: SettingKeys): Configuration {
  const found = entriesOf({ ...file, text: file.text.replace(/^\uFEFF/, "") }, keys);
  const caveat = found.kind === "zookeeper" ? " (validated against Kafka 4)" : "";
  const rejected: ConfigProblem[] = [];
  const entries = found.entries.map((entry) => {
    try {
      return { ...entry, settings: settingsOf(entry, found.kind, keys) };
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      rejected.push(
        ...error.problems.map((each) => ({
          ...each,
          key: entry.key,
          problem: each.problem + caveat,
        })),
      );
      return { ...entry, settings: [] };
    }
  });

  const problems = [...found.problems, ...rejected];
  const accepted = entries.filter(({ key }) => !problems.some((each) => each.key === key));
  const isJavaClient = ["client", "spring", "streams"].includes(found.kind);
  return {
    ...found,
    entries,
    notes: [...(isJavaClient ? suggestionsFor(accepted, keys) : []), ...found.notes],
    // librdkafka accepts values that the Java client rejects, such as linger.ms=0.5.
    problems: found.kind === "librdkafka" ? [] : problems,
    unreadableKeys: problems.map(({ key }) => key),
  };
}

function entriesOf(file: SettingsFile, keys: SettingKeys): FileEntries {
  if (isYaml(file.name)) return springEntries(file, keys);

  const found = propertiesEntries(file, (key) => keys.resembles(key));
  return found.kind === "spring" ? springEntries(file, keys) : found;
}

/** Suggests a key for each unknown one. It is no error, because a plugin may read that key. */
function suggestionsFor(entries: readonly FileEntry[], keys: SettingKeys): string[] {
  return entries.flatMap(({ name, key, scopes }) => {
    const suggestion = scopes?.length === 0 ? undefined : keys.suggest(key);
    if (suggestion === undefined) return [];
    return `${name} is not a configuration of Apache Kafka 4. Did you mean ${suggestion}?`;
  });
}

function settingsOf(entry: FileEntry, kind: FileKind, keys: SettingKeys): Setting[] {
  const { key, value, source, scopes } = entry;
  if (isIdentityKey(key) || scopes?.length === 0) return [];
  if (!keys.has(key) && KINDS_WITHOUT_KEY_TABLE.has(kind)) return [];
  if (keys.has(key) && PLACEHOLDER.test(value)) {
    const problem = `${key} has an unresolved placeholder. Replace it with the value.`;
    throw new ConfigError([{ key, source, problem }]);
  }

  if (scopes === undefined) return keys.resolve(entry);
  return scopes.flatMap((scope) => {
    // An empty value selects the default of a topic key, but not of a broker key.
    const topicKey = scope === "broker" && value !== "" ? keys.topicKeyOf(key) : undefined;
    return keys.resolve({
      ...entry,
      key: topicKey === undefined ? `${scope}/${key}` : `topic/${topicKey}`,
    });
  });
}
