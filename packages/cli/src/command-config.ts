import { kafkaOptionsOf, type KafkaOptions } from "@naru/client/tools";
import { parseProperties, type ConfigEntry } from "@naru/config";
import { silentLogger } from "@naru/runtime";

/** Client options converted from Java client properties. */
export interface CommandConfig {
  readonly settings: KafkaOptions;
  /** Warnings about properties that have no effect. */
  readonly notes: readonly string[];
}

/** Parses a Java client properties file. Throws a ConfigError that lists all problems. */
export function commandConfig(file: string, text: string): CommandConfig {
  return settingsOfEntries(
    parseProperties(text).map(({ key, value, line }) => {
      return { key, value, source: `${file} line ${line}` };
    }),
  );
}

/** Converts config entries to client options, for a producer or consumer only if `side` is set. */
export function settingsOfEntries(
  common: readonly ConfigEntry[],
  side?: "producer" | "consumer",
): CommandConfig {
  const notes: string[] = [];
  const logger = { ...silentLogger, warn: (note: string) => void notes.push(note) };
  const options = kafkaOptionsOf({ common, producer: [], consumer: [] }, { side, logger });
  const { logger: _, ...settings } = options;
  return { settings, notes };
}
