// The flags of Kafka 4.3's kafka-configs. Parsing, validation and help are derived from this table.
import { commandConfig, helpAndVersion, type Flag } from "../framework/flag.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";

export const flags = {
  "bootstrap-server": {
    value: "String: server to connect to",
    doc: "The Kafka servers to connect to.",
  },
  "bootstrap-controller": {
    value: "String: controller to connect to",
    doc: "Controllers to connect to, instead of brokers.",
  },
  "command-config": commandConfig,
  alter: { doc: "Change configurations." },
  describe: { doc: "Print configurations." },
  all: { doc: "Show all keys, including defaults." },
  "entity-type": {
    value: "String",
    doc: "Entity type: topics, clients, users, brokers, broker-loggers, ips, client-metrics or groups.",
  },
  "entity-name": { value: "String", doc: "Entity name, or a broker id." },
  "entity-default": { doc: "Select the default for all clients, users, brokers or IPs." },
  "add-config": {
    value: "String",
    doc: "Keys to set: k1=v1,k2=[v1,v2]. Put a value with commas in square brackets.",
  },
  "add-config-file": { value: "String", doc: "Properties file with the keys to set." },
  "delete-config": { value: "String", doc: "Keys to reset to their default: k1,k2." },
  topic: { value: "String", doc: "The name of a topic." },
  client: { value: "String", doc: "The id of a client." },
  "client-defaults": { doc: "Select the default for all clients." },
  user: { value: "String", doc: "The principal of a user." },
  "user-defaults": { doc: "Select the default for all users." },
  broker: { value: "String", doc: "The id of a broker." },
  "broker-defaults": { doc: "Select the default for all brokers." },
  "broker-logger": { value: "String", doc: "The id of a broker, for the levels of its loggers." },
  ip: { value: "String", doc: "An IP address." },
  "ip-defaults": { doc: "Select the default for all IP addresses." },
  group: { value: "String", doc: "The id of a group." },
  "client-metrics": { value: "String", doc: "The name of a subscription to clients' metrics." },
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

export type FlagName = keyof typeof flags;
export type ToolOptions = ParsedFlags<FlagName>;
