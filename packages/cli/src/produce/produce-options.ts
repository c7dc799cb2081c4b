import { clusterOptions, type CommandDeclaration, type OptionsOf } from "../command.ts";

export const produceDeclaration = {
  name: "produce",
  summary: "Produce records to a topic, one per input line.",
  details:
    "Reads standard input or a file. A missing topic is created if the broker allows " +
    "automatic topic creation. The --command-config file can contain any producer " +
    "property. Command-line options take precedence.\n\n" +
    "With --input-format json, each line is an object. Its field value (or valueBase64) is " +
    "required, and is a string, or null for a tombstone. The optional fields are key (or " +
    "keyBase64), timestamp in milliseconds, partition, and headers, which is a list of objects " +
    "with a key and a value (or valueBase64). The fields topic, offset and leaderEpoch are " +
    "ignored, and so are blank lines. Other fields are rejected.\n\n" +
    "A line with the field decoded, which 'naru consume --decode' adds, is rejected unless " +
    "--value-schema or --key-schema serializes that part again. That can change the branch of " +
    "an Avro union: a long above 2^53, or bytes, can become a string. Remove the field to write " +
    "the JSON text. A header name that is not valid UTF-8 is not copied exactly.\n\n" +
    "A signal before the end of the input is an error, and the command prints the line " +
    "number to resume from. Ctrl-C ends text input without an error while no more is waiting.\n\n" +
    "With JSON input, the command reads about five seconds ahead of the delivered records. If the " +
    "network stalls, sends can still exceed max.block.ms or delivery.timeout.ms. For records above " +
    "1 MiB, set max.request.size in --command-config, and max.message.bytes on the topic.",
  arguments: [{ name: "topic", doc: "Topic name." }],
  options: [
    {
      name: "file",
      kind: "text",
      value: "FILE",
      doc: "Read from this file instead of standard input.",
    },
    {
      name: "input-format",
      kind: "text",
      value: "FORMAT",
      default: "text",
      choices: ["text", "json"],
      doc:
        "Format of a line. text is a value. json is a record as 'naru consume --json' prints it, " +
        "with its key, value, headers and timestamp.",
    },
    {
      name: "keep-partitions",
      kind: "switch",
      doc: "Write each record to the partition that its line names. Requires --input-format json.",
    },
    {
      name: "raw",
      kind: "switch",
      doc:
        "Send the bytes between line feeds unchanged. " +
        "By default a byte order mark, the CR of CRLF and blank lines at the end are removed, " +
        "and input that is marked as UTF-16 is rejected.",
    },
    {
      name: "key-separator",
      kind: "text",
      value: "TEXT",
      doc: "Separator between key and value. Each line is split at the first occurrence. Default: no keys.",
    },
    {
      name: "null-marker",
      kind: "text",
      value: "TEXT",
      doc: "Value to send as null (a tombstone).",
    },
    {
      name: "header",
      kind: "list",
      value: "KEY=VALUE",
      doc: "Header to add to every record. May be repeated.",
    },
    {
      name: "partition",
      kind: "integer",
      value: "N",
      doc: "Partition to write to. Default: chosen by key, as in the Java client.",
    },
    {
      name: "partitioner",
      kind: "text",
      value: "NAME",
      doc: "Partitioner: sticky, uniformSticky, roundRobin, random, murmur2, ...",
    },
    {
      name: "report",
      kind: "switch",
      doc: "Print how records were distributed across partitions and batches.",
    },
    {
      name: "acks",
      kind: "text",
      value: "HOW",
      choices: ["all", "1", "0"],
      doc: "Acknowledgments required for each write. Default: all (every in-sync replica).",
    },
    {
      name: "compression",
      kind: "text",
      value: "CODEC",
      choices: ["none", "gzip", "snappy", "lz4", "zstd"],
      doc: "Compression codec. Default: none.",
    },
    {
      name: "batch-size",
      kind: "integer",
      value: "BYTES",
      doc: "Maximum batch size in bytes. Default: 65536.",
    },
    {
      name: "linger-ms",
      kind: "integer",
      value: "MS",
      doc: "Maximum time to wait for a batch to fill. Default: 5.",
    },
    {
      name: "value-schema",
      kind: "text",
      value: "SCHEMA",
      doc:
        "Read values as JSON and serialize them with a registered schema: latest (of TOPIC-value), " +
        "another subject, or a schema ID. Append #NAME to select a Protobuf message.",
    },
    { name: "key-schema", kind: "text", value: "SCHEMA", doc: "Like --value-schema, for keys." },
    {
      name: "schema-registry",
      kind: "text",
      value: "URL",
      doc:
        "Registry URL. Without a schema option, implies --value-schema latest. " +
        "Default: schema.registry.url from --command-config, or localhost:8081.",
    },
    { name: "json", kind: "switch", doc: "Print the totals as JSON on standard output." },
    ...clusterOptions,
  ],
  examples: [
    {
      line: "naru produce demo --file lines.txt --partitioner roundRobin --report",
      doc: "Show how a partitioner distributes records.",
    },
    { line: "echo hello | naru produce greetings", doc: "Produce one record." },
    {
      line: "naru produce orders --key-separator : --file orders.txt",
      doc: "Use the text before the first colon as the key.",
    },
    {
      line: "naru produce orders-copy --input-format json --keep-partitions --file orders.ndjson",
      doc: "Copy the records that 'naru consume --json' has printed.",
    },
  ],
} as const satisfies CommandDeclaration;

export type ProduceOptions = OptionsOf<typeof produceDeclaration>;

/** Returns the schemas that serialize keys and values. A registry URL alone selects "latest". */
export function schemasOf({
  keySchema,
  valueSchema,
  schemaRegistry,
}: ProduceOptions): Record<"key" | "value", string | undefined> {
  const isImplied = schemaRegistry !== undefined && keySchema === undefined;
  return { key: keySchema, value: valueSchema ?? (isImplied ? "latest" : undefined) };
}
