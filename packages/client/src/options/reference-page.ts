import { camelCase, referenceTable, stateLegend, type ConfigTable } from "@naru/config";
import { securityConfigs } from "@naru/connection";
import { connectionConfigs } from "./common-configs.ts";
import { consumerConfigs } from "./consumer-configs.ts";
import { producerConfigs } from "./producer-configs.ts";
import { shareConsumerConfigs } from "./share-consumer-configs.ts";

const fromFiles =
  "Naru also [reads Java client configuration " +
  "files](../guides/from-java.md#your-configuration).";

/** Returns the contents of `docs/reference/configs-client.md`. */
export function clientConfigsPage(): string {
  return page([
    "# Client configuration",
    "",
    "Connection settings shared by producers, consumers and admin clients, with Kafka's " +
      "names, types and",
    "defaults. Pass them as options to `new Kafka({ ... })`, or put them in the file given to",
    `\`--command-config\`. ${fromFiles}`,
    "",
    "[Producers](configs-producer.md) and [consumers](configs-consumer.md) have " +
      "additional keys.",
    "They inherit the keys below, and can override those that are also on their own page.",
    "",
    ...stateLegend,
    "",
    "## Connections",
    "",
    ...table(connectionConfigs),
    "",
    "## TLS and SASL",
    "",
    "These keys are for configuration files only. In code, use the `ssl` and `sasl` options.",
    "",
    ...referenceTable(securityConfigs, { head: "in code", cell: inCode }),
  ]);
}

/** Returns the contents of `docs/reference/configs-producer.md`. */
export function producerConfigsPage(): string {
  return page([
    "# Producer configuration",
    "",
    "The options of `kafka.producer({ ... })`, with Kafka's names, types and defaults. " +
      "Set defaults for all",
    `producers with \`new Kafka({ producer: { ... } })\`. ${fromFiles}`,
    "",
    ...stateLegend,
    "",
    ...table(producerConfigs),
  ]);
}

/** Returns the contents of `docs/reference/configs-consumer.md`. */
export function consumerConfigsPage(): string {
  return page([
    "# Consumer configuration",
    "",
    "The options of `kafka.consumer({ ... })`, with Kafka's names, types and defaults. " +
      "Set defaults for all",
    `consumers with \`new Kafka({ consumer: { ... } })\`. ${fromFiles}`,
    "",
    ...stateLegend,
    "",
    ...table(consumerConfigs),
    "",
    "## Share consumer",
    "",
    "The options of `kafka.shareConsumer({ ... })`. Consumer defaults apply to these keys, except `group.id`.",
    "",
    ...table(shareConsumerConfigs),
  ]);
}

function table(configs: ConfigTable): string[] {
  return referenceTable(configs, {
    head: "in code",
    cell: ({ state }, key) => (state === "has-effect" ? `\`${camelCase(key)}\`` : ""),
  });
}

function inCode(_: unknown, key: string): string {
  if (key === "security.protocol") return "`ssl`, `sasl`";
  return key.startsWith("sasl.") ? "`sasl`" : "`ssl`";
}

function page(lines: readonly string[]): string {
  const tables = "the tables in packages/client/src/options and packages/connection";
  return `<!-- Generated from ${tables}. -->\n\n${lines.join("\n")}\n`;
}
