import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";

const topic = { name: "topic", doc: "Dead-letter topic name." } as const;

const filters = [
  { name: "key", kind: "text", value: "KEY", doc: "Select only records with this key." },
  {
    name: "error",
    kind: "text",
    value: "NAME",
    doc: "Select only records whose last error has this class name. The package is optional.",
  },
  {
    name: "at",
    kind: "list",
    value: "PARTITION:OFFSET",
    doc: "Select only the record at this position, as printed by 'dlt show'. May be repeated.",
  },
  { name: "limit", kind: "integer", value: "N", doc: "Select only the first N matching records." },
] as const;

const dryRun = {
  name: "dry-run",
  kind: "switch",
  doc: "Print the result without making changes.",
} as const;

export const listDeclaration = {
  name: "dlt list",
  summary: "List dead-letter topics with the count, age and errors of pending records.",
  details:
    "A record is pending until it is redriven or discarded. If many thousands are pending, " +
    "the error summary covers only the oldest.",
  arguments: [
    {
      name: "topics",
      isRest: true,
      isOptional: true,
      doc: "Topic names. Default: all topics whose names end in dlt.",
    },
  ],
  options: [json, ...clusterOptions],
  examples: [{ line: "naru dlt list", doc: "List dead-letter topics and their pending records." }],
} as const satisfies CommandDeclaration;

export const showDeclaration = {
  name: "dlt show",
  summary: "Show pending dead letters with their origin, error and value.",
  arguments: [topic],
  options: [
    ...filters,
    {
      name: "json",
      kind: "switch",
      doc:
        "Print one JSON object per line, with headers and stack trace. Data that is not " +
        "valid UTF-8 appears as keyBase64 or valueBase64.",
    },
    ...clusterOptions,
  ],
  examples: [
    { line: "naru dlt show email.send.dlt", doc: "Show all pending records." },
    {
      line: "naru dlt show email.send.dlt --error IllegalStateException --json",
      doc: "Show records that failed with one error class, with stack traces.",
    },
  ],
} as const satisfies CommandDeclaration;

export const redriveDeclaration = {
  name: "dlt redrive",
  summary: "Republish dead letters so that they are retried.",
  details:
    "Records go to the first retry topic of their chain, as if they had just failed for " +
    "the first time. The main topic is not used, because every other consumer group would " +
    "receive them again. If the command crashes, at most 500 records are sent twice.",
  arguments: [topic],
  options: [
    ...filters,
    {
      name: "to",
      kind: "text",
      value: "TOPIC",
      doc:
        "Destination topic. Use it if the retry topic cannot be derived from the topic " +
        "names, or to send the records to another topic in their original form.",
    },
    dryRun,
    json,
    ...clusterOptions,
  ],
  examples: [
    { line: "naru dlt redrive email.send.dlt", doc: "Redrive all pending records." },
    {
      line: "naru dlt redrive email.send.dlt --limit 10",
      doc: "Redrive ten records to verify a fix.",
    },
    {
      line: "naru dlt redrive email.send.dlt --error TimeoutException --dry-run",
      doc: "Print the count and destination of records with one error class.",
    },
  ],
} as const satisfies CommandDeclaration;

export const discardDeclaration = {
  name: "dlt discard",
  summary: "Mark dead letters as handled without retrying them.",
  details:
    "The records remain in the topic until its retention expires, but the dlt commands skip them.",
  arguments: [topic],
  options: [
    ...filters,
    dryRun,
    { name: "yes", kind: "switch", doc: "Skip the confirmation prompt." },
    json,
    ...clusterOptions,
  ],
  examples: [
    {
      line: "naru dlt discard email.send.dlt --key k1",
      doc: "Discard the records with one key, after confirmation.",
    },
  ],
} as const satisfies CommandDeclaration;

export type ListOptions = OptionsOf<typeof listDeclaration>;
export type ShowOptions = OptionsOf<typeof showDeclaration>;
export type RedriveOptions = OptionsOf<typeof redriveDeclaration>;
export type DiscardOptions = OptionsOf<typeof discardDeclaration>;
