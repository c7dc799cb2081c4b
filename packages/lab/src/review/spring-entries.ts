import { readSpringFile } from "@naru/client/config/tools";
import { ConfigError, parseProperties, type ConfigProblem } from "@naru/config";
import { parseAllDocuments } from "yaml";
import type { SettingKeys } from "../goals/setting-keys.ts";
import { isStreamsKey } from "../goals/settings.ts";
import { CLIENTS, type FileEntries, type FileEntry, type SettingsFile } from "./file-entries.ts";

type SpringSettings = ReturnType<typeof readSpringFile>;

/** Spring keys that do not affect tuning, so unresolved placeholders in them are not errors. */
const NOT_TUNING =
  /bootstrap|ssl|sasl|jaas|security|auth|url|id(-prefix)?$|^(listener|template|streams|spring)\./i;
const KAFKA_NAME = /kafka|producer|consumer|^spring\.cloud\.stream\./i;
/** Bounds the walk of a YAML alias that refers to itself. */
const DEPTH_MAX = 16;

/** Returns whether a file name has a YAML extension. */
export function isYaml(name: string): boolean {
  return /\.ya?ml$/i.test(name);
}

/** Reads `spring.kafka` from a file, its imports and the files of its active profiles. */
export function springEntries(file: SettingsFile, keys: SettingKeys): FileEntries {
  const { settings, notes } = readWithImports(file);
  const entries = [
    ...(["common", ...CLIENTS] as const).flatMap((part) =>
      settings[part].map((entry) => ({
        ...entry,
        name: nameIn(entry.source) ?? entry.source,
        scopes: part === "common" ? CLIENTS : [part],
      })),
    ),
    ...Object.entries(settings.handedOn)
      .toSorted(([a], [b]) => Number(a.startsWith("streams.")) - Number(b.startsWith("streams.")))
      .map(([path, value]) => frameworkEntry(path, value, file.name)),
  ];

  // Naru's client explains why it ignores these keys, but its reasons may not apply to Spring.
  const ignored = [
    ...settings.notes,
    ...[...settings.streams, ...settings.problems].map(({ source }) => source),
  ];
  const misplaced = namesOf(file).filter((name) => keys.resembles(name));
  const unusedEntries = [
    ...misplaced,
    ...ignored.flatMap((source) => nameIn(source ?? "") ?? []),
    ...namesOf(file).filter(
      (name) => KAFKA_NAME.test(name) && !/^(spring\.kafka|logging)\b/i.test(name),
    ),
  ].map((name) => ({ name, key: name, value: "", source: file.name, scopes: [] }));

  return {
    kind: "spring",
    entries: [...entries, ...unusedEntries],
    problems: problemsOf(settings, entries, file.name),
    notes: [
      ...notes,
      ...(settings.unboundSources ?? [])
        .flatMap((source) => nameIn(source) ?? [])
        .map((name) => unboundNote(name, keys)),
      ...misplaced.map(
        (name) => `Spring Boot does not pass ${name} to Kafka. It is outside spring.kafka.`,
      ),
      "Only the active profiles were read. Set SPRING_PROFILES_ACTIVE to select others.",
      ...(/application-[^/\\]+$/.test(file.name)
        ? ["The main application file was not read. Pass that file to include it."]
        : []),
    ],
  };
}

function unboundNote(name: string, keys: SettingKeys): string {
  const [, client, key = ""] = /^(spring\.kafka\.\w+)\.(.*)$/.exec(name) ?? [];
  const suggestion = keys.suggest(key);
  const hint = suggestion === undefined ? "" : ` Did you mean ${client}.properties.${suggestion}?`;
  return `Spring Boot does not pass ${name} to Kafka.${hint}`;
}

function readWithImports({ name: path, text, env }: SettingsFile): {
  settings: SpringSettings;
  notes: string[];
} {
  try {
    return { settings: readSpringFile(text, { env, path }), notes: [] };
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    const settings = readSpringFile(text, { env, path, skipImports: [""] });
    return {
      settings,
      notes: ["All of spring.config.import was skipped, because an import cannot be read."],
    };
  }
}

function frameworkEntry(path: string, value: string, source: string): FileEntry {
  const entry = { name: `spring.kafka.${path}`, value, source };
  if (path === "producer.transaction-id-prefix")
    return { ...entry, key: "transactional.id", scopes: ["producer"] };

  const key =
    path === "streams.replication-factor"
      ? "replication.factor"
      : path.replace(/^(streams\.)?properties\./, "");
  return { ...entry, key, scopes: isStreamsKey(key) ? ["streams"] : [] };
}

function problemsOf(
  settings: SpringSettings,
  entries: readonly FileEntry[],
  source: string,
): ConfigProblem[] {
  if (entries.length === 0 && settings.problems.every(({ key }) => key.startsWith("spring."))) {
    return [
      {
        key: "",
        source,
        problem: "found no client settings under spring.kafka in the active profiles.",
      },
    ];
  }
  return settings.problems
    .filter(({ key }) => !NOT_TUNING.test(key))
    .map((problem) => ({ ...problem, key: kafkaKeyOf(problem.key) }));
}

/** Returns Kafka's key for a path below `spring.kafka`, by binding a sample value to it. */
function kafkaKeyOf(path: string): string {
  const { common, producer, consumer } = readSpringFile(`spring.kafka.${path}=1`, {});
  return [...common, ...producer, ...consumer][0]?.key ?? path;
}

/** Extracts the key from a location such as `application.yml line 3 (spring.kafka.client-id)`. */
function nameIn(source: string): string | undefined {
  return /line \d+ \(([^)]+)\)/.exec(source)?.[1];
}

function namesOf({ name, text }: SettingsFile): string[] {
  if (!isYaml(name)) return parseProperties(text).map(({ key }) => key);
  const documents = parseAllDocuments(text, { uniqueKeys: false, logLevel: "error" });
  return documents.flatMap((document) => leafNames(document.toJS(), []));
}

function leafNames(node: unknown, path: readonly string[]): string[] {
  if (typeof node !== "object" || node === null || Array.isArray(node) || path.length > DEPTH_MAX)
    return [path.join(".")];
  return Object.entries(node).flatMap(([key, child]) => leafNames(child, [...path, key]));
}
