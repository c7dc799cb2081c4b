import type { KafkaOptions } from "../kafka-options.ts";
import type { FileOptions, WithStreamsSide } from "./file-options.ts";
import { kafkaOptionsOf } from "./kafka-options-of.ts";
import { loadSources } from "./spring/config-files.ts";
import { kafkaSettings, type KafkaSettings } from "./spring/kafka-settings.ts";
import type { Environment } from "./spring/property-source.ts";

/** Options for reading a Spring Boot configuration file. */
export interface SpringOptions extends FileOptions {
  /** Usually `process.env`: for `${NAME:default}` and `SPRING_...`, which override the file. */
  readonly env?: Environment | undefined;
  /** Active profiles. Default: `SPRING_PROFILES_ACTIVE`, then `spring.profiles.active`. */
  readonly profiles?: readonly string[] | undefined;
  /** Prefixes of `spring.config.import` locations without Kafka settings, such as `vault:`. */
  readonly skipImports?: readonly string[] | undefined;
}

/**
 * Converts `spring.kafka` of an `application.yml` or `application.properties`, as text or bytes, to
 * the options of `Kafka`. It follows Spring Boot's rules for profiles, imports and placeholders.
 *
 * Throws a ConfigError that lists every invalid or unsupported setting with its line.
 */
export function fromSpring(
  content: string | Uint8Array,
  options: WithStreamsSide<SpringOptions> = {},
): KafkaOptions {
  const { handedOn, ...settings } = readSpringFile(content, options);
  return {
    ...kafkaOptionsOf(settings, options),
    ...(Object.keys(handedOn).length === 0 ? {} : { spring: handedOn }),
  };
}

/** Returns the settings of a Spring file under Kafka's names, before their values are checked. */
export function readSpringFile(
  content: string | Uint8Array,
  options: WithStreamsSide<SpringOptions>,
): KafkaSettings {
  const { sources, notes } = loadSources(content, options);
  const settings = kafkaSettings(sources, options.path);
  return { ...settings, notes: [...notes, ...settings.notes] };
}
