import {
  ConfigError,
  nearestKey,
  suggestKey,
  type ConfigEntry,
  type ConfigProblem,
} from "@naru/config";
import { commonConfigs } from "../../options/common-configs.ts";
import type { FileSettings } from "../kafka-options-of.ts";
import { isRegistryKey } from "../registry-settings.ts";
import { resolveValue } from "./placeholders.ts";
import { findFirst, relaxedName, type Sources, type SpringProperty } from "./property-source.ts";
import { PASS_THROUGH_KEYS, knownPaths, springKeys, streamsPrefixes } from "./spring-keys.ts";
import { springSettings } from "./spring-settings.ts";
import { booleanText, kafkaValue, sizeInBytes } from "./spring-values.ts";

type Section = keyof typeof springKeys;

/** The settings that Spring Boot would pass to Kafka's clients. */
export interface KafkaSettings extends Required<FileSettings> {
  /** For listeners, templates and Kafka Streams, under Spring's names. */
  readonly handedOn: Readonly<Record<string, string>>;
  /** The locations of producer and consumer keys that Spring Boot does not have. */
  readonly unboundSources?: readonly string[];
}

/** The result of reading one setting. */
interface ParsedSetting {
  readonly part?: Section;
  readonly entry?: ConfigEntry;
  /** Whether the key is under `properties`, which overrides Spring's own keys. */
  readonly isRaw?: boolean;
  readonly handedOn?: readonly [path: string, value: string];
  readonly problem?: ConfigProblem;
  readonly note?: string;
  readonly unboundSource?: string | undefined;
}

interface Context {
  readonly sources: Sources;
  readonly settings: ReadonlyMap<string, SpringProperty>;
  readonly mainFile: string | undefined;
}

/** Binds `spring.kafka`. As in Spring, placeholders are resolved only in values that are used. */
export function kafkaSettings(sources: Sources, mainFile: string | undefined): KafkaSettings {
  const settings = springSettings(sources);
  const name = findFirst(sources, "spring.application.name");
  const hasStreams = [...settings.keys()].some((path) => path.startsWith("streams."));
  const hasId = ["streams.application-id", "properties.application.id"].some((id) =>
    settings.has(id),
  );
  if (hasStreams && !hasId && name !== undefined) settings.set("streams.application-id", name);

  const parsed = Array.from(settings, ([path, property]): ParsedSetting => {
    try {
      return readSetting(path, property, { sources, settings, mainFile });
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      return { problem: { ...error.problems[0]!, key: path } };
    }
  });

  const entriesOf = (wanted: Section): ConfigEntry[] => {
    const sectionSettings = parsed.filter(({ part }) => part === wanted);
    const [raw, typedSettings] = [true, false].map((isRaw) =>
      sectionSettings.filter((each) => each.isRaw === isRaw),
    );
    return [...typedSettings!, ...raw!].flatMap(({ entry }) => entry ?? []);
  };

  const binder = cloudStreamSettings(sources);
  const isBinderOnly = !settings.has("bootstrap-servers");
  parsed.push(
    ...binder.map((each) =>
      isBinderOnly ? { problem: each } : { note: `${each.source}: ${each.problem}` },
    ),
  );
  parsed.push(misplacedServers(sources, settings));

  const noSettingsNote = `${mainFile ?? "The file"} has no spring.kafka settings in effect, so the defaults apply.`;
  return {
    common: entriesOf("common"),
    producer: entriesOf("producer"),
    consumer: entriesOf("consumer"),
    streams: entriesOf("streams"),
    handedOn: Object.fromEntries(parsed.flatMap((each) => (each.handedOn ? [each.handedOn] : []))),
    problems: parsed.flatMap(({ problem }) => problem ?? []),
    unboundSources: parsed.flatMap(({ unboundSource }) => unboundSource ?? []),
    notes: settings.size === 0 ? [noSettingsNote] : parsed.flatMap(({ note }) => note ?? []),
  };
}

function readSetting(path: string, property: SpringProperty, context: Context): ParsedSetting {
  const { source } = property;
  const [, part = "common", key = ""] =
    /^(?:(producer|consumer|admin|streams)\.)?(.*)$/s.exec(path) ?? [];
  if (!isSection(part))
    return { note: `${source}: admin clients use the common settings, so it is ignored.` };
  if (key.startsWith("properties.")) {
    const value = usableValue(property, context);
    return readRaw(part, { key: key.slice("properties.".length), value, source });
  }
  const keys: Readonly<Record<string, string>> = springKeys[part];
  if (!Object.hasOwn(keys, key)) return readOther(path, property, context);
  const value = kafkaValue(keys[key]!, usableValue(property, context), context.mainFile);
  // Spring treats an empty value as unset.
  return value === "" ? {} : { part, isRaw: false, entry: { key: keys[key]!, value, source } };
}

function readRaw(part: Section, entry: ConfigEntry): ParsedSetting {
  const { key, value } = entry;
  if (part === "common" && streamsPrefixes.some((prefix) => key.startsWith(prefix)))
    return { handedOn: [`properties.${key}`, value] };
  if (part === "streams" && !Object.hasOwn(commonConfigs, key) && !isRegistryKey(key)) {
    return { handedOn: [`streams.properties.${key}`, value] };
  }
  return { part, isRaw: true, entry };
}

function readOther(path: string, property: SpringProperty, context: Context): ParsedSetting {
  const { source } = property;
  const unsupported = (advice: string): ParsedSetting => {
    return { problem: { key: path, source, problem: `it is not supported. ${advice}` } };
  };

  if (path.endsWith("ssl.bundle")) {
    if (usableValue(property, context) === "") return {};
    return unsupported("Set ssl.trust-store-location and ssl.key-store-location to PEM files.");
  }
  if (path === "jaas.enabled") {
    if (/^(?:false)?$/.test(booleanText(usableValue(property, context)))) return {};
    return unsupported("Set spring.kafka.properties.sasl.jaas.config instead.");
  }
  if (path.startsWith("jaas.")) return { note: `${source}: it is ignored without jaas.enabled.` };
  // An empty YAML section, such as `consumer:`. A mistyped separator also leaves no value.
  if (property.value === "" && /^[\w.-]+$/.test(path)) return {};
  if (!PASS_THROUGH_KEYS.test(path)) return readUnknown(path, property, context);

  const value = usableValue(property, context).trim();
  if (/^streams\..*cache-max-size/.test(path)) return { handedOn: [path, sizeInBytes(value)] };
  return { handedOn: [path, value] };
}

function readUnknown(
  path: string,
  { source }: SpringProperty,
  { settings }: Context,
): ParsedSetting {
  const side = (["producer", "consumer"] as const).find((each) => path.startsWith(`${each}.`));
  const part = side === undefined ? "" : `${side}.`;
  const siblings = knownPaths
    .filter((each) => each.startsWith(part))
    .map((each) => each.slice(part.length));
  const key = path.slice(part.length);

  // Only a misspelled client setting is an error. Other unknown keys cause a warning.
  const nearest = nearestKey(key, Object.keys(springKeys[side ?? "common"]));
  if (nearest === undefined || settings.has(part + nearest)) {
    const related = suggestKey(key, siblings);
    const advice =
      related === undefined
        ? `Put Kafka configuration keys under ${part}properties.`
        : `Did you mean ${related}?`;
    return {
      note: `${source}: Spring Boot has no such key, so it is ignored. ${advice}`,
      unboundSource: side === undefined ? undefined : source,
    };
  }

  const problem = `${key} is not a key of Spring Boot. Did you mean ${nearest}?`;
  return { problem: { key: path, source, problem } };
}

function usableValue(property: SpringProperty, { sources }: Context): string {
  const value = resolveValue(property, sources);
  if (!/^(?:ENC\(.*\)$|\{cipher\})/s.test(value)) return value;
  const problem = "encrypted values are not supported. Set the value in an environment variable.";
  throw new ConfigError([{ key: property.name, source: property.source, problem }]);
}

/** Spring Cloud Stream's binder has its own cluster and credentials, which are not read. */
function cloudStreamSettings(sources: Sources): ConfigProblem[] {
  const binder =
    /^spring\.cloud\.stream\.(?:.+\.)?binder\.(?:brokers|configuration\.(?:sasl|ssl|security))/;
  return sources
    .flatMap(({ properties }) => properties)
    .filter(({ name }) => binder.test(relaxedName(name)))
    .map(({ name: key, source }) => {
      return { key, source, problem: "Spring Cloud Stream is not supported. Use spring.kafka." };
    });
}

/** Warns if the brokers are set only under an application-specific key, which is not read. */
function misplacedServers(sources: Sources, settings: Context["settings"]): ParsedSetting {
  if ([...settings.keys()].some((path) => /bootstrap.servers$/.test(path))) return {};
  const found = sources
    .flatMap(({ properties }) => properties)
    .find(({ name }) => /bootstrap.?servers/i.test(name) && !/^spring.kafka/i.test(name));
  if (found === undefined) return {};
  return { note: `${found.source} is not read. Set spring.kafka.bootstrap-servers to use it.` };
}

function isSection(part: string): part is Section {
  return part in springKeys;
}
