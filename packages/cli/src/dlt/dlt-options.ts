import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";

const topic = { name: "topic", doc: "Dead-letter topic name." } as const;

const filters = [
  { name: "key", kind: "text", value: "KEY", doc: "Select only records with this key." },
  {
    name: "error",
    kind: "text",
    value: "NAME",
    doc:
      "Select only records whose last error has this class name. The package is optional. " +
      "The error's cause is not matched, so an error that is wrapped in Reject is named Reject.",
  },
  {
    name: "group",
    kind: "text",
    value: "GROUP",
    doc:
      "Select only records that failed in this group. For a listener with retry topics, name " +
      "the group of the source topic. The headers of Spring Cloud Stream, Quarkus, Kafka " +
      "Connect and Kafka Streams name no group.",
  },
  {
    name: "at",
    kind: "list",
    value: "PARTITION:OFFSET",
    doc: "Select only the record at this position in the dead-letter topic. May be repeated.",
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
    "the error summary covers only the oldest. The dlt commands also read the dead letters of " +
    "Spring Kafka, Spring Cloud Stream, Quarkus, Kafka Connect, Kafka Streams and share groups. " +
    "They ignore the records of aborted transactions.",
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
    "If the listener has no retry topics, as with deadLetterTopic, pass its source topic as --to. " +
    "Every consumer group of that topic then receives the records, even with --group.\n\n" +
    "Without --to, records go to the first retry topic, as if they had just failed for the first " +
    "time. That topic is found by name, such as email.send-retry-1000 for email.send.dlt, and " +
    "must be consumed by the group that failed the record.\n\n" +
    "If the command crashes, at most 500 records are sent twice, and with --rate at most the " +
    "records of one second. Records that arrive meanwhile " +
    "are left for the next redrive. A concurrent redrive fails with IN_USE, because the command " +
    "joins the group TOPIC.redrive as a lock, which takes group.initial.rebalance.delay.ms. A " +
    "selection that does not fit in 4,096 characters of offset metadata fails with TOO_SCATTERED " +
    "before anything is sent. Any selection fits if a partition's records, from the oldest pending one, span at most " +
    "24,000 offsets.\n\n" +
    "The exit code is 1 if a record that --at or --key names is not pending, or if --group has " +
    "no pending record.\n\n" +
    "The command needs the ACL Read on the dead-letter topic and on that group, and Write on the " +
    "destination. Without Describe on the destination's consumer group, it needs --to.",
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
    {
      name: "rate",
      kind: "text",
      value: "N",
      doc: "Maximum records per second, such as 10 or 0.5, spaced evenly. Default: no limit.",
    },
    dryRun,
    json,
    ...clusterOptions,
  ],
  examples: [
    {
      line: "naru dlt redrive payments-dlt --to payments",
      doc: "Redrive all pending records to their source topic.",
    },
    { line: "naru dlt redrive email.send.dlt", doc: "Redrive them to the first retry topic." },
    {
      line: "naru dlt redrive email.send.dlt --limit 10",
      doc: "Redrive ten records to verify a fix.",
    },
    {
      line: "naru dlt redrive email.send.dlt --group mailer --rate 5",
      doc: "Redrive the records of one group, five per second.",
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
    "The records remain in the topic until its retention expires, but the dlt commands skip them. " +
    "The exit code is 1 if a record that --at or --key names is not pending, or if --group has " +
    "no pending record.",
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
