import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";
import { throttleOption } from "../reassignment/throttle-option.ts";

const names = { name: "names", isRest: true, doc: "Topic names." } as const;
const yes = { name: "yes", kind: "switch", doc: "Do not ask for confirmation." } as const;
const config = {
  name: "config",
  kind: "list",
  value: "KEY=VALUE",
  doc: "Topic configuration, such as retention.ms=60000. May be repeated.",
} as const;

export const createDeclaration = {
  name: "topic create",
  summary: "Create topics.",
  arguments: [names],
  options: [
    {
      name: "partitions",
      kind: "integer",
      value: "N",
      doc: "Number of partitions. Default: the broker's num.partitions.",
    },
    {
      name: "replication-factor",
      kind: "integer",
      value: "N",
      doc: "Replicas per partition. Default: the broker's default.replication.factor.",
    },
    config,
    { name: "if-not-exists", kind: "switch", doc: "Do not fail if a topic already exists." },
    ...clusterOptions,
  ],
  examples: [
    { line: "naru topic create orders --partitions 6", doc: "Create a topic with six partitions." },
    {
      line: "naru topic create events --config retention.ms=3600000",
      doc: "Create a topic that retains records for one hour.",
    },
  ],
} as const satisfies CommandDeclaration;

export const listDeclaration = {
  name: "topic list",
  summary: "List topics.",
  arguments: [],
  options: [
    {
      name: "internal",
      kind: "switch",
      doc: "Include internal topics, such as __consumer_offsets and _schemas.",
    },
    json,
    ...clusterOptions,
  ],
  examples: [{ line: "naru topic list", doc: "List topics and their partition counts." }],
} as const satisfies CommandDeclaration;

export const describeDeclaration = {
  name: "topic describe",
  summary: "Show the partitions, offsets and configuration of topics.",
  arguments: [names],
  options: [json, ...clusterOptions],
  examples: [{ line: "naru topic describe orders", doc: "Show the offsets of each partition." }],
} as const satisfies CommandDeclaration;

export const alterDeclaration = {
  name: "topic alter",
  summary: "Change a topic's partition count, replication factor or configuration.",
  details:
    "Adding partitions can change the partition that a key maps to. New replicas are " +
    "placed with rack awareness and copied while the topic stays online. After Ctrl-C, run " +
    "the command again to follow the reassignment. Adding partitions to an internal topic, or " +
    "changing its cleanup.policy from compact, requires --yes or a confirmation on a terminal.",
  arguments: [{ name: "name", isOptional: true, doc: "Topic name." }],
  options: [
    { name: "partitions", kind: "integer", value: "N", doc: "New total number of partitions." },
    {
      name: "replication-factor",
      kind: "integer",
      value: "N",
      doc: "New number of replicas per partition.",
    },
    {
      name: "all",
      kind: "switch",
      doc: "With --replication-factor: alter all topics, including internal topics.",
    },
    throttleOption,
    config,
    {
      name: "delete-config",
      kind: "list",
      value: "KEY",
      doc: "Remove a topic override and use the broker default. May be repeated.",
    },
    yes,
    ...clusterOptions,
  ],
  examples: [
    {
      line: "naru topic alter orders --partitions 12",
      doc: "Increase the partition count. It cannot be decreased.",
    },
    {
      line: "naru topic alter --all --replication-factor 3",
      doc: "Replicate every topic to three brokers.",
    },
    {
      line: "naru topic alter orders --config retention.ms=-1",
      doc: "Retain records indefinitely.",
    },
  ],
} as const satisfies CommandDeclaration;

export const emptyDeclaration = {
  name: "topic empty",
  summary: "Delete all records of topics, and keep the topics.",
  details:
    "Partitions, configuration and committed offsets are kept, and offsets do not restart at 0. " +
    "Naru's consumers resume at the first new record. Other clients that had lag apply " +
    "auto.offset.reset, so with latest they skip the records that were written in between. " +
    "Internal topics and topics with cleanup.policy=compact cannot be emptied. To empty a " +
    "compacted topic, set cleanup.policy=compact,delete first, and restore the policy afterwards.",
  arguments: [names],
  options: [yes, ...clusterOptions],
  examples: [
    { line: "naru topic empty orders --yes", doc: "Purge a topic. This cannot be undone." },
  ],
} as const satisfies CommandDeclaration;

export const deleteDeclaration = {
  name: "topic delete",
  summary: "Delete topics and all their records.",
  details:
    "An internal topic, such as __consumer_offsets or _schemas, requires --yes or a " +
    "confirmation on a terminal.",
  arguments: [names],
  options: [
    { name: "if-exists", kind: "switch", doc: "Do not fail if a topic does not exist." },
    yes,
    ...clusterOptions,
  ],
  examples: [{ line: "naru topic delete orders", doc: "Delete a topic. This cannot be undone." }],
} as const satisfies CommandDeclaration;

export type CreateOptions = OptionsOf<typeof createDeclaration>;
export type ListOptions = OptionsOf<typeof listDeclaration>;
export type DescribeOptions = OptionsOf<typeof describeDeclaration>;
export type AlterOptions = OptionsOf<typeof alterDeclaration>;
export type EmptyOptions = OptionsOf<typeof emptyDeclaration>;
export type DeleteOptions = OptionsOf<typeof deleteDeclaration>;
