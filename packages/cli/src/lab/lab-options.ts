import {
  clusterOptions,
  json,
  type CommandDeclaration,
  type OptionDeclaration,
  type OptionsOf,
} from "../command.ts";

const yes = {
  name: "yes",
  kind: "switch",
  doc: "Do not ask before anything real is touched.",
} as const;

const maxBytes = {
  name: "max-bytes",
  kind: "text",
  value: "SIZE",
  default: "10GB",
  doc: "The most that lies on the disks at a time, replicas included.",
} as const;

const sample = {
  name: "sample",
  kind: "text",
  value: "FILE",
  doc: "Send the lines of this file, up to 32 MB of them. Default: JSON orders of 1 KB.",
} as const;

const set = {
  name: "set",
  kind: "list",
  value: "KEY=VALUE",
  doc: "Change one of Kafka's defaults. topic/compression.type=lz4 names the scope of a key.",
} as const;

const ownBrokers = [
  {
    name: "kafka-home",
    kind: "text",
    value: "DIR",
    doc: "Start Apache Kafka in place of Naru, from this folder that has its libs/.",
  },
  {
    name: "naru-defaults",
    kind: "switch",
    doc: "Let Naru's brokers sync before acks=all and fence a dead broker at once. Default: Apache Kafka's rules.",
  },
] as const satisfies readonly OptionDeclaration[];

const site = [
  {
    ...clusterOptions[0],
    doc: "Measure this cluster. Default: three brokers that the lab starts, with their data in TMPDIR.",
  },
  clusterOptions[1],
  ...ownBrokers,
  {
    name: "processes",
    kind: "integer",
    value: "N",
    doc: "Processes for producers, and as many for consumers. Default: 1 to 4, by the machine's processors.",
  },
  maxBytes,
  yes,
] as const satisfies readonly OptionDeclaration[];

const comparison = [
  {
    name: "baseline",
    kind: "text",
    value: "FILE",
    doc: "Your settings: a properties file, or Spring's application.yml. Default: Kafka's, with 3 replicas.",
  },
  set,
  {
    name: "time",
    kind: "text",
    value: "DURATION",
    doc: "How long it takes, real failures not counted. Default: 10m.",
  },
  { name: "quick", kind: "switch", doc: "Take 2 minutes, and give figures without verdicts." },
  {
    name: "rate",
    kind: "text",
    value: "RATE",
    doc: "Measure latency at 20MB/s or 5000/s. Default: half of the slowest one's throughput.",
  },
  sample,
  {
    name: "failures",
    kind: "integer",
    value: "N",
    doc: "How often each failure happens; 0 for none. Default: once if real, else as often as there is time.",
  },
  {
    name: "kill",
    kind: "text",
    value: "COMMAND",
    doc: "On your cluster: a shell command that kills the broker {id}.",
  },
  {
    name: "stop",
    kind: "text",
    value: "COMMAND",
    doc: "A command that stops the broker {id} in order. Default: that of --kill.",
  },
  {
    name: "start",
    kind: "text",
    value: "COMMAND",
    doc: "A command that starts the broker {id} again, and returns.",
  },
  {
    name: "report",
    kind: "text",
    value: "FILE",
    default: "lab-report.html",
    doc: "Where the report is written.",
  },
  json,
  ...site,
] as const satisfies readonly OptionDeclaration[];

export const profileDeclaration = {
  words: "lab profile",
  summary:
    "Show the settings of a goal with reasons and prices, or what your settings are tuned for.",
  details: "The goals are throughput, latency, durability and availability. It changes nothing.",
  arguments: [
    {
      name: "goal",
      doc: "A goal, several in order (durability,latency), or a file with your settings.",
    },
  ],
  options: [
    {
      name: "format",
      kind: "text",
      value: "FORMAT",
      choices: ["properties", "spring", "json"],
      doc: "Print the settings as a file.",
    },
    {
      name: "topic",
      kind: "text",
      value: "NAME",
      doc: "Print the commands that would bring this topic to the goal.",
    },
    ...clusterOptions,
  ],
  examples: [
    { line: "naru lab profile throughput", doc: "Each setting, its reason and its price." },
    {
      line: "naru lab profile application.yml",
      doc: "Which of your settings work against each other.",
    },
    { line: "naru lab profile durability --topic orders", doc: "The commands for one topic." },
  ],
} as const satisfies CommandDeclaration;

export const compareDeclaration = {
  words: "lab compare",
  summary: "Run goals beside a baseline, and show for all four goals what was gained and paid.",
  details: "The lab writes only to topics of its own, naru-lab-*, and deletes them.",
  arguments: [
    {
      name: "goals",
      isRest: true,
      doc: "throughput, latency, durability, availability, or several in order by comma.",
    },
  ],
  options: [
    {
      name: "why",
      kind: "switch",
      doc: "Also run each goal without each of its settings in turn.",
    },
    ...comparison,
  ],
  examples: [
    {
      line: "naru lab compare throughput durability",
      doc: "On three brokers that it starts itself.",
    },
    {
      line: "naru lab compare latency --baseline application.yml --bootstrap-server b-1:9092",
      doc: "On your cluster.",
    },
  ],
} as const satisfies CommandDeclaration;

export const sweepDeclaration = {
  words: "lab sweep",
  summary: "Draw curves of all measures over the values of one setting.",
  arguments: [
    {
      name: "setting",
      doc: "KEY=VALUE,VALUE,...: a key of producer, consumer, topic, group or broker, or partitions.",
    },
  ],
  options: comparison,
  examples: [
    { line: "naru lab sweep linger.ms=0,5,20,100", doc: "What waiting for a batch brings." },
    { line: "naru lab sweep partitions=1,12,100", doc: "What partitions bring." },
  ],
} as const satisfies CommandDeclaration;

export const sizeDeclaration = {
  words: "lab size",
  summary: "Work out how many partitions, servers and threads a topic needs.",
  details: "Each term is measured, or typed in.",
  arguments: [],
  options: [
    {
      name: "topic",
      kind: "text",
      value: "NAME",
      doc: "The topic; its busiest hour of the last day is what arrives.",
    },
    { name: "rate", kind: "text", value: "RATE", doc: "What arrives, typed in: 100/s or 20MB/s." },
    {
      name: "headroom",
      kind: "text",
      value: "PERCENT",
      default: "20",
      doc: "How much is added to what arrives.",
    },
    {
      name: "group",
      kind: "text",
      value: "ID",
      doc: "Watch what each member of this group commits while it lags.",
    },
    {
      name: "per-server",
      kind: "text",
      value: "RATE",
      doc: "What one server processes, typed in.",
    },
    {
      name: "threads",
      kind: "integer",
      value: "N",
      doc: "Threads of one server. Default: 1, or the group's members at one address. With --handler: the most to try (4096).",
    },
    {
      name: "handler",
      kind: "text",
      value: "FILE",
      doc: "Call this module's default export for real, with records of the topic, 1, 2, 4 ... at once.",
    },
    {
      name: "per-partition",
      kind: "text",
      value: "RATE",
      doc: "What one partition takes from a producer. Default: measured, for a rate in bytes.",
    },
    {
      name: "time",
      kind: "text",
      value: "DURATION",
      default: "1m",
      doc: "How long the group is watched. A partition is measured for a sixth of it, a handler for a twentieth each step.",
    },
    set,
    json,
    ...clusterOptions,
    maxBytes,
    yes,
  ],
  examples: [
    { line: "naru lab size --topic emails --group senders", doc: "From the topic and its group." },
    { line: "naru lab size --rate 100/s --per-server 30/s --threads 100", doc: "Typed in." },
    { line: "naru lab size --topic emails --handler ./send-email.ts", doc: "From your handler." },
  ],
} as const satisfies CommandDeclaration;

export const heapDeclaration = {
  words: "lab heap",
  summary: "Run a broker or your program with several heaps, and show pauses, speed and memory.",
  arguments: [
    {
      name: "program",
      isRest: true,
      isOptional: true,
      doc: "After --: a command that starts Node. Default: a broker under the lab's load.",
    },
  ],
  options: [
    {
      name: "heap",
      kind: "list",
      value: "OPTIONS",
      doc: "A heap to try in place of the usual ones: --heap=--max-semi-space-size=32.",
    },
    {
      name: "time",
      kind: "text",
      value: "DURATION",
      default: "1m",
      doc: "How long each heap is tried.",
    },
    {
      name: "session-timeout",
      kind: "text",
      value: "DURATION",
      doc: "Warn of pauses near this. Default: 45s for your program, 9s for a broker.",
    },
    ...ownBrokers,
    sample,
    maxBytes,
  ],
  examples: [
    { line: "naru lab heap", doc: "The NODE_OPTIONS for Naru's broker." },
    {
      line: "naru lab heap -- node consumer.ts",
      doc: "For your program, with whatever work it has.",
    },
    { line: "naru lab heap --kafka-home ./kafka", doc: "The KAFKA_HEAP_OPTS, with G1 and ZGC." },
  ],
} as const satisfies CommandDeclaration;

export const runDeclaration = {
  words: "lab run",
  summary: "Run a workload of OpenMessaging Benchmark, and write its JSON.",
  details:
    "With a driver it runs on the driver's bootstrap.servers, unless another cluster is chosen.",
  arguments: [{ name: "workload", doc: "The workload's YAML file." }],
  options: [
    {
      name: "driver",
      kind: "text",
      value: "FILE",
      doc: "The YAML file of a Kafka driver. Default: Kafka's defaults, with 3 replicas.",
    },
    {
      name: "own-cluster",
      kind: "switch",
      doc: "Start three brokers, whatever the driver's bootstrap.servers are.",
    },
    set,
    {
      name: "time",
      kind: "text",
      value: "DURATION",
      doc: "In place of testDurationMinutes; the warm-up is a fifth of it at most.",
    },
    {
      name: "output",
      kind: "text",
      value: "FILE",
      doc: "Where the JSON is written. Default: WORKLOAD-DRIVER-DATE.json.",
    },
    ...site,
  ],
  examples: [
    { line: "naru lab run simple-workload.yaml", doc: "On three brokers that it starts itself." },
    {
      line: "naru lab run simple-workload.yaml --driver kafka-latency.yaml",
      doc: "On the driver's cluster.",
    },
  ],
} as const satisfies CommandDeclaration;

export type ProfileOptions = OptionsOf<typeof profileDeclaration>;
export type CompareOptions = OptionsOf<typeof compareDeclaration>;
export type SweepOptions = OptionsOf<typeof sweepDeclaration>;
export type ComparisonOptions = Omit<SweepOptions, "setting">;
export type SizeOptions = OptionsOf<typeof sizeDeclaration>;
export type HeapOptions = OptionsOf<typeof heapDeclaration>;
export type RunOptions = OptionsOf<typeof runDeclaration>;
