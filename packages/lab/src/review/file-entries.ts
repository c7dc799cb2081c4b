import { parseProperties, type ConfigEntry, type ConfigProblem } from "@naru/config";
import type { Scope } from "../goals/goal-settings.ts";
import { isStreamsKey } from "../goals/settings.ts";
import { fileKindOf, librdkafkaAliases, type FileKind } from "./file-kinds.ts";

/** A client or broker properties file, or a Spring Boot file in YAML or properties format. */
export interface SettingsFile {
  readonly name: string;
  readonly text: string;
  /** The scope of all keys in a properties file. Default: inferred from the file's keys. */
  readonly scope?: Scope | undefined;
  /** Environment variables that select Spring profiles and resolve placeholders. */
  readonly env?: Readonly<Record<string, string | undefined>>;
}

/** One value of a file, under Kafka's key. */
export interface FileEntry extends ConfigEntry {
  /** The key as it is written in the file. */
  readonly name: string;
  /** The components that receive the value. Default: inferred from the key. */
  readonly scopes?: readonly Scope[];
}

/** The entries of a file, before their values are validated. Later entries take precedence. */
export interface FileEntries {
  readonly kind: FileKind;
  readonly entries: readonly FileEntry[];
  readonly problems: readonly ConfigProblem[];
  readonly notes: readonly string[];
}

/** The scopes of a key that is passed to every client. */
export const CLIENTS = ["producer", "consumer"] as const;
const CLIENT_PREFIX = /^(?:main\.)?(producer|consumer)\.(?:override\.)?(.+)$/;

/** Parses a properties file, and assigns each key to the components that receive it. */
export function propertiesEntries(
  { name, text, scope }: SettingsFile,
  isKafkaKey: (key: string) => boolean,
): FileEntries {
  const properties = parseProperties(text);
  const others = properties.filter(({ key }) => !/^spring\./i.test(key));
  // A few stray Spring keys do not turn a client's file into a Spring Boot file.
  const isPlain =
    !/application[^/\\]*$/.test(name) &&
    others.filter(({ key }) => isKafkaKey(key)).length >= properties.length - others.length;
  const values = Object.fromEntries(
    (isPlain ? others : properties).map(({ key, value }) => [key, value]),
  );
  const kind = scope === undefined ? fileKindOf(name, values) : "client";

  const entries = properties
    .toSorted((a, b) => Number(CLIENT_PREFIX.test(a.key)) - Number(CLIENT_PREFIX.test(b.key)))
    .map(({ key, value, line }) => ({
      name: key,
      value,
      source: `${name} line ${line}`,
      ...(scope === undefined ? targets[kind](key) : { key, scopes: [scope] }),
    }));
  return { kind, entries, problems: [], notes: [] };
}

type Target = Pick<FileEntry, "key" | "scopes">;

const CONTROLLER_KEY =
  /^(controller\.|log\.dirs|default\.replication|min\.insync|unclean\.|num\.partitions)/;

const brokerTarget = (key: string): Target => ({ key, scopes: ["broker"] });
const unscopedTarget = (key: string): Target => ({ key, scopes: [] });
const connectTarget = (key: string): Target => prefixedTarget(key) ?? unscopedTarget(key);

const targets: Readonly<Record<FileKind, (key: string) => Target>> = {
  client: (key) => ({ key }),
  spring: unscopedTarget,
  streams: streamsTarget,
  connect: connectTarget,
  connector: connectTarget,
  librdkafka: (key) => ({ key: librdkafkaAliases.get(key) ?? key, scopes: CLIENTS }),
  broker: brokerTarget,
  zookeeper: brokerTarget,
  "broker-only": brokerTarget,
  controller: (key) => (CONTROLLER_KEY.test(key) ? brokerTarget(key) : unscopedTarget(key)),
  scala: unscopedTarget,
};

function streamsTarget(key: string): Target {
  // Kafka Streams does not pass these keys to its consumers.
  if (/enable\.auto\.commit$|group\.protocol$/.test(key)) return unscopedTarget(key);
  return prefixedTarget(key) ?? { key, scopes: isStreamsKey(key) ? ["streams"] : CLIENTS };
}

function prefixedTarget(name: string): Target | undefined {
  const [, side, key] = CLIENT_PREFIX.exec(name) ?? [];
  return key === undefined ? undefined : { key, scopes: CLIENTS.filter((each) => each === side) };
}
