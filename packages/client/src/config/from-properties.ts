import type { KafkaOptions } from "../kafka-options.ts";
import type { FileOptions, WithStreamsSide } from "./file-options.ts";
import { fileProperties, fileText, lineOf } from "./file-text.ts";
import { kafkaOptionsOf } from "./kafka-options-of.ts";

/**
 * Converts the text or the bytes of a Java client's properties file to the options of `Kafka`:
 *
 *     const kafka = new Kafka(fromProperties(await readFile("client.properties")));
 *
 * Throws a ConfigError that lists every invalid or unsupported setting with its line.
 */
export function fromProperties(
  content: string | Uint8Array,
  options: WithStreamsSide<FileOptions> = {},
): KafkaOptions {
  const { path } = options;
  const common = fileProperties(fileText(content, path), path).map(({ key, value, line }) => {
    return { key, value, source: lineOf(path, line) };
  });
  return kafkaOptionsOf({ common, producer: [], consumer: [] }, options);
}
