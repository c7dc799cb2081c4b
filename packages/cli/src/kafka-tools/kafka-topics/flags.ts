// The flags of Kafka 4.3's kafka-topics. Parsing, validation and help are derived from this table.
import { commandConfig, helpAndVersion, type Flag } from "../framework/flag.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";

export type Action = "create" | "list" | "describe" | "alter" | "delete";

export interface TopicFlag extends Flag {
  /** The actions that accept the flag. Default: all. */
  readonly actions?: readonly Action[];
}

/** The flags, in the order in which Kafka checks them for conflicts. */
export const flags = {
  "bootstrap-server": {
    value: "String: server to connect to",
    doc: "REQUIRED: the Kafka server to connect to.",
  },
  "command-config": commandConfig,
  list: { doc: "List the topics." },
  create: { doc: "Create a topic." },
  delete: { doc: "Delete topics." },
  alter: {
    doc: "Add partitions to topics. Use kafka-configs to change their configuration.",
  },
  describe: { doc: "Describe topics and their partitions." },
  topic: {
    value: "String: topic",
    doc: "Topic name. A regular expression is allowed, except with --create.",
  },
  "topic-id": { value: "String: topic-id", doc: "The id of the topic to describe." },
  config: {
    value: "String: name=value",
    actions: ["create"],
    doc: "A configuration of the new topic. May be repeated.",
  },
  "delete-config": { value: "String: name", doc: "No longer supported since Kafka 4.0." },
  partitions: {
    value: "Integer: # of partitions",
    actions: ["create", "alter"],
    doc: "Total partition count. Default: the broker's. An increase remaps keys.",
  },
  "replication-factor": {
    value: "Integer: replication factor",
    actions: ["create"],
    doc: "Replicas per partition. Default: the broker's.",
  },
  "replica-assignment": {
    value: "String: broker_id_for_part1_replica1 : broker_id_for_part1_replica2 , ...",
    actions: ["create", "alter"],
    doc: "Manual assignment of brokers to partitions.",
  },
  "under-replicated-partitions": {
    actions: ["describe"],
    doc: "Show only under-replicated partitions.",
  },
  "under-min-isr-partitions": {
    actions: ["describe"],
    doc: "Show only partitions with fewer than min.insync.replicas in sync.",
  },
  "at-min-isr-partitions": {
    actions: ["describe"],
    doc: "Show only partitions with exactly min.insync.replicas in sync.",
  },
  "unavailable-partitions": { actions: ["describe"], doc: "Only partitions without a leader." },
  "topics-with-overrides": {
    actions: ["describe"],
    doc: "Show only topics with configuration overrides, and omit partitions.",
  },
  "if-exists": {
    actions: ["alter", "delete", "describe"],
    doc: "Do not fail if the topic does not exist.",
  },
  "if-not-exists": { actions: ["create"], doc: "Do not fail if the topic already exists." },
  "exclude-internal": { actions: ["list", "describe"], doc: "Exclude internal topics." },
  "partition-size-limit-per-response": {
    value: "Integer: maximum number of partitions per response",
    doc: "Maximum number of partitions per response for --describe.",
  },
  ...helpAndVersion,
} as const satisfies Record<string, TopicFlag>;

export type FlagName = keyof typeof flags;
export type TopicToolOptions = ParsedFlags<FlagName>;
