import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";

export const listDeclaration = {
  name: "transaction list",
  summary: "List transactional IDs and their transaction states.",
  arguments: [],
  options: [
    {
      name: "pattern",
      kind: "text",
      value: "REGEX",
      doc: "List only IDs that fully match this regular expression.",
    },
    {
      name: "longer-than",
      kind: "integer",
      value: "MS",
      doc: "List only transactions that have been open longer than this.",
    },
    json,
    ...clusterOptions,
  ],
  examples: [
    { line: "naru transaction list", doc: "List all transactional IDs known to the coordinators." },
  ],
} as const satisfies CommandDeclaration;

export const describeDeclaration = {
  name: "transaction describe",
  summary: "Show the producer, state and partitions of transactions.",
  arguments: [{ name: "ids", isRest: true, doc: "Transactional IDs." }],
  options: [json, ...clusterOptions],
  examples: [
    {
      line: "naru transaction describe payments-0",
      doc: "Show the open transaction of one transactional ID.",
    },
  ],
} as const satisfies CommandDeclaration;

export const abortDeclaration = {
  name: "transaction abort",
  summary: "Abort a transaction by transactional ID, or a hanging transaction by partition.",
  details:
    "With --id, the coordinator aborts the transaction and fences its producer. With " +
    "--partition, the abort marker is written directly to the partition. Use --partition " +
    "only for transactions reported by 'transaction find-hanging', which no coordinator " +
    "tracks.",
  arguments: [],
  options: [
    { name: "id", kind: "text", value: "ID", doc: "Transactional ID." },
    {
      name: "partition",
      kind: "text",
      value: "TOPIC:N",
      doc: "Partition that contains the hanging transaction.",
    },
    {
      name: "start-offset",
      kind: "integer",
      value: "N",
      doc: "With --partition: first offset of the transaction.",
    },
    ...clusterOptions,
  ],
  examples: [
    {
      line: "naru transaction abort --id payments-0",
      doc: "Abort a transaction and fence its producer.",
    },
    {
      line: "naru transaction abort --partition orders:1 --start-offset 14",
      doc: "Abort a hanging transaction to unblock read_committed consumers.",
    },
  ],
} as const satisfies CommandDeclaration;

export const findHangingDeclaration = {
  name: "transaction find-hanging",
  summary: "Find open transactions that no coordinator will complete.",
  details: "A hanging transaction blocks all read_committed consumers of its partition.",
  arguments: [],
  options: [
    {
      name: "topic",
      kind: "text",
      value: "NAME",
      doc: "Search only this topic. Default: all topics.",
    },
    {
      name: "broker",
      kind: "integer",
      value: "ID",
      doc: "Search the replicas on this broker. Default: the partition leaders.",
    },
    {
      name: "older-than",
      kind: "integer",
      value: "MINUTES",
      default: 15,
      doc:
        "Minimum age to report. Newer transactions may still complete, because " +
        "transaction.max.timeout.ms defaults to 15 minutes.",
    },
    json,
    ...clusterOptions,
  ],
  examples: [{ line: "naru transaction find-hanging", doc: "Search all topics." }],
} as const satisfies CommandDeclaration;

export type ListOptions = OptionsOf<typeof listDeclaration>;
export type DescribeOptions = OptionsOf<typeof describeDeclaration>;
export type AbortOptions = OptionsOf<typeof abortDeclaration>;
export type FindHangingOptions = OptionsOf<typeof findHangingDeclaration>;
