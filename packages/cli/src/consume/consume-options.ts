import { clusterOptions, type CommandDeclaration, type OptionsOf } from "../command.ts";

export const consumeDeclaration = {
  name: "consume",
  summary: "Consume records from a topic.",
  details:
    "Prints each value unchanged on its own line until interrupted or until an exit " +
    "condition is met. An interruption exits with code 1 if --exit-at-end or " +
    "--max-messages is set. The --command-config file can contain any consumer property except " +
    "group.id, such as group.protocol=consumer. Command-line options take precedence.",
  arguments: [{ name: "topic", doc: "Topic name." }],
  options: [
    {
      name: "group",
      kind: "text",
      value: "NAME",
      doc:
        "Join this consumer group and resume from its committed offsets. --offset " +
        "(earliest or latest) applies to partitions without a committed offset.",
    },
    {
      name: "partition",
      kind: "list",
      value: "N",
      doc: "Partitions to consume. Comma-separated or repeated. Default: all.",
    },
    {
      name: "offset",
      kind: "text",
      value: "WHERE",
      doc:
        "Start position: earliest, latest (default), an offset, -N for the last N records " +
        "of each partition, or a timestamp such as 2026-01-31T12:00:00Z.",
    },
    { name: "from-beginning", kind: "switch", doc: "Same as --offset earliest." },
    { name: "max-messages", kind: "integer", value: "N", doc: "Exit after this many records." },
    {
      name: "exit-at-end",
      kind: "switch",
      doc:
        "Exit after reaching the end offsets that were current at startup. " +
        "Fails if --timeout expires first, or if an open transaction still hides committed records after 5 seconds.",
    },
    {
      name: "timeout",
      kind: "integer",
      value: "MS",
      doc: "Exit if no record arrives for this many milliseconds.",
    },
    {
      name: "isolation",
      kind: "text",
      value: "LEVEL",
      choices: ["read_uncommitted", "read_committed"],
      doc: "Isolation level. read_uncommitted includes the records of open and aborted transactions. Default: read_committed.",
    },
    {
      name: "format",
      kind: "text",
      value: "TEMPLATE",
      default: "%v\\n",
      doc:
        "Output template for each record: %t topic, %p partition, %o offset, %T timestamp, " +
        "%k key, %v value, %h headers, %K and %V key and value size in bytes (-1 for " +
        "null), %% percent sign, \\n \\t \\0 \\xHH.",
    },
    {
      name: "encoding",
      kind: "text",
      value: "HOW",
      default: "raw",
      choices: ["raw", "hex", "base64"],
      doc: "Encoding of keys and values in --format.",
    },
    {
      name: "json",
      kind: "switch",
      doc:
        "Print one JSON object per line. Data that is not valid UTF-8 appears as keyBase64 or valueBase64. " +
        "'naru produce --input-format json' reads this output.",
    },
    {
      name: "decode",
      kind: "switch",
      doc: "Print keys and values that have an Avro, Protobuf or JSON schema as JSON.",
    },
    {
      name: "schema-registry",
      kind: "text",
      value: "URL",
      doc: "Registry URL. Implies --decode. Default: schema.registry.url from --command-config, or localhost:8081.",
    },
    ...clusterOptions,
  ],
  examples: [
    {
      line: "naru consume greetings --from-beginning",
      doc: "Print existing records, then follow new ones.",
    },
    { line: "naru consume orders --group billing", doc: "Consume as a member of a group." },
    {
      line: "naru consume orders --partition 0 --offset 42 --max-messages 10 --json",
      doc: "Print ten records from one partition as JSON.",
    },
    {
      line: 'naru consume orders --offset -5 --exit-at-end --format "%p %o %k: %v\\n"',
      doc: "Print the last five records of each partition, with keys.",
    },
  ],
} as const satisfies CommandDeclaration;

export type ConsumeOptions = OptionsOf<typeof consumeDeclaration>;
