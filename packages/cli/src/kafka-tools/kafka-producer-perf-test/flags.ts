// The flags of Kafka 4.3's kafka-producer-perf-test.
import type { Flag } from "../framework/flag.ts";
import { ParsedFlags } from "../framework/parsed-flags.ts";

export const flags = {
  "bootstrap-server": {
    value: "BOOTSTRAP-SERVER",
    doc: "The servers to connect to; wins over bootstrap.servers.",
  },
  topic: { value: "TOPIC", doc: "REQUIRED: the topic to produce to." },
  "num-records": { value: "NUM-RECORDS", doc: "REQUIRED: how many records are sent." },
  throughput: {
    value: "THROUGHPUT",
    doc: "REQUIRED: maximum records per second, or -1 for no limit.",
  },
  "record-size": { value: "RECORD-SIZE", doc: "Record size in bytes. Values are random letters." },
  "payload-file": { value: "PAYLOAD-FILE", doc: "Each value is a random line of this file." },
  "payload-delimiter": {
    value: "PAYLOAD-DELIMITER",
    doc: "A regular expression that divides the payload file, in place of line feeds.",
  },
  "payload-monotonic": { doc: "The values are 0, 1, 2 ..." },
  "command-property": {
    value: "PROP-NAME=PROP-VALUE ...",
    doc: "Settings of the producer; they win over the file's.",
  },
  "producer-props": {
    value: "PROP-NAME=PROP-VALUE ...",
    doc: "The older name of --command-property.",
  },
  "command-config": {
    value: "CONFIG-FILE",
    doc: "A properties file with settings of the producer.",
  },
  "producer.config": { value: "CONFIG-FILE", doc: "The older name of --command-config." },
  "print-metrics": { doc: "Print the producer's metrics at the end." },
  "transactional-id": { value: "TRANSACTIONAL-ID", doc: "Send in transactions, with this id." },
  "transaction-duration-ms": {
    value: "TRANSACTION-DURATION",
    doc: "Send in transactions, each this long (3000).",
  },
  "warmup-records": {
    value: "WARMUP-RECORDS",
    doc: "Number of warm-up records to exclude from a second summary.",
  },
  "reporting-interval": {
    value: "INTERVAL-MS",
    doc: "Milliseconds between two lines of progress (5000).",
  },
  help: { doc: "Print this help." },
} as const satisfies Record<string, Flag>;

type Name = keyof typeof flags;
export type ToolOptions = ParsedFlags<Name>;

/** Parses the arguments. Throws Kafka's message for the first error. */
export function readFlags(args: readonly string[]): ToolOptions {
  const options = new ParsedFlags(flags, withRepeatedFlags(args));
  const missing = (["topic", "num-records", "throughput"] as const).find(
    (name) => !options.has(name),
  );
  if (missing !== undefined) throw new Error(`argument --${missing} is required`);

  const presentFlags = (...names: Name[]): Name[] => names.filter((name) => options.has(name));
  const payloadFlags = presentFlags("record-size", "payload-file", "payload-monotonic");
  const number = (name: Name): number => options.integer(name, Number.MAX_SAFE_INTEGER) ?? NaN;

  const rules: (readonly [boolean, string])[] = [
    [
      payloadFlags.length === 0,
      "one of the arguments --record-size --payload-file --payload-monotonic is required",
    ],
    [
      payloadFlags.length > 1,
      `argument --${payloadFlags[1]}: not allowed with argument --${payloadFlags[0]}`,
    ],
    [
      !Number(options.text("throughput")),
      `argument --throughput: found '${options.text("throughput")}', expected a rate above 0, or -1`,
    ],
    ...presentFlags(
      "num-records",
      "record-size",
      "transaction-duration-ms",
      "reporting-interval",
    ).map((name) => [number(name) <= 0, `--${name} should be greater than zero.`] as const),
    [
      number("warmup-records") >= number("num-records"),
      "The value for --warmup-records must be strictly fewer than the number of records in the test, --num-records.",
    ],
    [
      presentFlags(
        "bootstrap-server",
        "command-property",
        "producer-props",
        "producer.config",
        "command-config",
      ).length === 0,
      "At least one of --bootstrap-server, --command-property, --producer-props, --producer.config or --command-config must be specified.",
    ],
    ...renamedFlags.map(
      ([old, name]) =>
        [
          presentFlags(old, name).length > 1,
          `--${name} and --${old} cannot be specified together.`,
        ] as const,
    ),
  ];

  const violation = rules.find(([applies]) => applies);
  if (violation !== undefined) throw new Error(violation[1]);
  return options;
}

export const renamedFlags = [
  ["producer-props", "command-property"],
  ["producer.config", "command-config"],
] as const;

/** Repeats the flag before each property, since this tool accepts several after one flag. */
function withRepeatedFlags(args: readonly string[]): string[] {
  return args.flatMap((arg, index) => {
    const flagAt = args.findLastIndex((each, at) => at <= index && each.startsWith("--"));
    const flag = args[flagAt];
    const isExtraValue =
      index > flagAt + 1 && (flag === "--command-property" || flag === "--producer-props");
    return isExtraValue ? [flag, arg] : arg;
  });
}
