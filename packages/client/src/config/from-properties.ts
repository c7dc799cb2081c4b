import type { KafkaOptions } from "../kafka-options.ts";
import type { FileOptions, WithStreamsSide } from "./file-options.ts";
import { fileProperties, fileText, lineOf } from "./file-text.ts";
import { kafkaOptionsOf } from "./kafka-options-of.ts";
import { withJavaKeys } from "./librdkafka-keys.ts";

/**
 * Converts the text or the bytes of a Java client's properties file to the options of `Kafka`:
 *
 *     const kafka = new Kafka(fromProperties(await readFile("client.properties")));
 *
 * It also reads librdkafka's keys for brokers, SASL credentials and the CA file.
 * Throws a ConfigError that lists every invalid or unsupported setting with its line.
 */
export function fromProperties(
  content: string | Uint8Array,
  options: WithStreamsSide<FileOptions> = {},
): KafkaOptions {
  const { path } = options;
  const fileEntries = fileProperties(fileText(content, path), path).map(({ key, value, line }) => {
    return { key, value, source: lineOf(path, line) };
  });

  const { entries: common, problems } = withJavaKeys(fileEntries);
  return kafkaOptionsOf(
    { common, producer: [], consumer: [], problems: options.sasl === undefined ? problems : [] },
    options,
  );
}
