import type { ConfigProblem } from "@naru/config";
import type { KafkaOptions } from "../kafka-options.ts";
import type { FileOptions } from "./file-options.ts";
import { kafkaOptionsOf } from "./kafka-options-of.ts";
import { kafkaSettings, type KafkaSettings } from "./spring/kafka-settings.ts";
import { resolvePlaceholders, type Environment } from "./spring/placeholders.ts";
import { activeProperties } from "./spring/profiles.ts";
import { settingsOfEnvironment, settingsOfFile } from "./spring/spring-settings.ts";
import { readYaml } from "./spring/yaml-documents.ts";

/** How an `application.yml` is read. */
export interface SpringOptions extends FileOptions {
  /** For `${NAME:default}` and `SPRING_KAFKA_...`, which win over the file: `process.env`. */
  readonly env?: Environment | undefined;
  /** Else those of `SPRING_PROFILES_ACTIVE`, or of the file's `spring.profiles.active`. */
  readonly profiles?: readonly string[] | undefined;
}

/**
 * The options that say what `spring.kafka` of an `application.yml` says, as Spring Boot reads it.
 * Several files are read as one when a line `---` stands between them.
 *
 * Throws a ConfigError that names all that is wrong with it, or that cannot be served.
 */
export function fromSpring(text: string, options: SpringOptions = {}): KafkaOptions {
  const { handedOn, ...found } = readSpringFile(text, options);
  return {
    ...kafkaOptionsOf(found, options),
    ...(Object.keys(handedOn).length === 0 ? {} : { spring: handedOn }),
  };
}

/** The settings of an `application.yml` under Kafka's names, before their values are checked. */
export function readSpringFile(text: string, options: SpringOptions): KafkaSettings {
  const { env = {}, profiles = [] } = options;
  const properties = activeProperties(readYaml(text), profiles, env);
  const problems: ConfigProblem[] = [];
  const settings = [...settingsOfFile(properties), ...settingsOfEnvironment(env)];
  const resolved = settings.map((setting) => {
    const value = resolvePlaceholders(setting.value, { env, properties });
    if (typeof value === "string") return { ...setting, value };
    problems.push({ key: setting.path, source: setting.source, problem: value.problem });
    return { ...setting, value: "" };
  });
  const found = kafkaSettings(resolved);
  return { ...found, problems: [...problems, ...found.problems] };
}
