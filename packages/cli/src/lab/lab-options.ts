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
  doc: "Skip the confirmation prompt before using a real cluster or handler.",
} as const;

const maxBytes = {
  name: "max-bytes",
  kind: "text",
  value: "SIZE",
  default: "10GB",
  doc: "Maximum disk usage at any time, including replicas. Lowered to half of the free space.",
} as const;

const sample = {
  name: "sample",
  kind: "text",
  value: "FILE",
  doc: "Use the lines of this file (up to 32 MB) as record values. Default: 1 KB JSON orders.",
} as const;

const set = {
  name: "set",
  kind: "list",
  value: "KEY=VALUE",
  doc: "Override a Kafka default. Add a prefix to set the scope, as in topic/compression.type=lz4.",
} as const;

const localBrokerOptions = [
  {
    name: "kafka-home",
    kind: "text",
    value: "DIR",
    doc: "Run Apache Kafka instead of Naru, from this installation directory (contains libs/).",
  },
  {
    name: "naru-defaults",
    kind: "switch",
    doc:
      "Use Naru's defaults: fsync before acknowledging acks=all, and fence a failed broker " +
      "immediately. Default: Apache Kafka's behavior.",
  },
] as const satisfies readonly OptionDeclaration[];

const environment = [
  {
    ...clusterOptions[0],
    doc: "Cluster to benchmark. Default: three temporary brokers with data in TMPDIR.",
  },
  clusterOptions[1],
  ...localBrokerOptions,
  {
    name: "processes",
    kind: "integer",
    value: "N",
    doc: "Number of producer processes and of consumer processes. Default: 1 to 4, depending on the CPU count.",
  },
  maxBytes,
  yes,
] as const satisfies readonly OptionDeclaration[];

const comparison = [
  {
    name: "baseline",
    kind: "text",
    value: "FILE",
    doc:
      "Baseline configuration: a properties file or a Spring application.yml. Default: " +
      "Kafka's defaults with 3 replicas.",
  },
  set,
  {
    name: "time",
    kind: "text",
    value: "DURATION",
    doc: "Total duration, excluding real failure tests. Default: 10m.",
  },
  {
    name: "quick",
    kind: "switch",
    doc: "Run for 2 minutes and report measurements without verdicts.",
  },
  {
    name: "rate",
    kind: "text",
    value: "RATE",
    doc:
      "Load at which to measure latency, such as 20MB/s or 5000/s. Default: half the " +
      "throughput of the slowest configuration.",
  },
  sample,
  {
    name: "failures",
    kind: "integer",
    value: "N",
    doc:
      "Number of times to inject each failure, or 0 for none. Default: once for real " +
      "failures, and as time allows for simulated ones.",
  },
  {
    name: "kill",
    kind: "text",
    value: "COMMAND",
    doc: "Shell command that kills broker {id} in your cluster.",
  },
  {
    name: "stop",
    kind: "text",
    value: "COMMAND",
    doc: "Shell command that gracefully stops broker {id}. Default: the --kill command.",
  },
  {
    name: "start",
    kind: "text",
    value: "COMMAND",
    doc: "Shell command that restarts broker {id} and then exits.",
  },
  {
    name: "report",
    kind: "text",
    value: "FILE",
    default: "lab-report.html",
    doc: "Path of the HTML report.",
  },
  json,
  ...environment,
] as const satisfies readonly OptionDeclaration[];

export const profileDeclaration = {
  name: "lab profile",
  summary: "Show the recommended settings for a goal, or analyze your own settings.",
  details:
    "The goals are throughput, latency, durability and availability. This command makes no " +
    "changes. It reads the files of brokers, the Java client, librdkafka, Kafka Streams, Kafka " +
    "Connect and Spring Boot. Invalid settings in a file cause exit code 1, but risks do not.",
  arguments: [
    {
      name: "goal",
      doc: "A goal, a list of goals in priority order (durability,latency), or a configuration file.",
    },
  ],
  options: [
    {
      name: "format",
      kind: "text",
      value: "FORMAT",
      choices: ["properties", "spring", "json"],
      doc: "Print the settings in this file format.",
    },
    {
      name: "topic",
      kind: "text",
      value: "NAME",
      doc: "Print the commands that apply the goal's settings to this topic.",
    },
    ...clusterOptions,
  ],
  examples: [
    {
      line: "naru lab profile throughput",
      doc: "Show each setting with its rationale and trade-off.",
    },
    {
      line: "naru lab profile application.yml",
      doc: "List the risks and conflicts in your configuration.",
    },
    {
      line: "naru lab profile durability --topic orders",
      doc: "Print the commands that tune one topic.",
    },
  ],
} as const satisfies CommandDeclaration;

export const compareDeclaration = {
  name: "lab compare",
  summary: "Benchmark goal profiles against a baseline and show the trade-offs.",
  details:
    "The lab writes only to its own topics (naru-lab-*) and deletes them afterwards. A goal is " +
    "better or worse only if it differs in all six rounds, and by at least 5% at the median. The " +
    "baseline runs twice in each round, and no verdict is given if it differs from itself. " +
    "Reading a cluster's free space needs Kafka 3.3 and the Describe ACL on the cluster. " +
    "--baseline supplies only tuning settings, and not the address, TLS or authentication.",
  arguments: [
    {
      name: "goals",
      isRest: true,
      doc: "throughput, latency, durability, availability, or a comma-separated list in priority order.",
    },
  ],
  options: [
    {
      name: "why",
      kind: "switch",
      doc: "Measure the effect of each setting by also running the goal without it.",
    },
    ...comparison,
  ],
  examples: [
    {
      line: "naru lab compare throughput durability",
      doc: "Compare two goals on three temporary brokers.",
    },
    {
      line: "naru lab compare latency --baseline application.yml --bootstrap-server b-1:9092",
      doc: "Compare a goal with your configuration on your cluster.",
    },
  ],
} as const satisfies CommandDeclaration;

export const sweepDeclaration = {
  name: "lab sweep",
  summary: "Benchmark a range of values for one setting and plot the results.",
  arguments: [
    {
      name: "setting",
      doc: "KEY=VALUE,VALUE,... where KEY is a producer, consumer, topic, group or broker property, or 'partitions'.",
    },
  ],
  options: comparison,
  examples: [
    { line: "naru lab sweep linger.ms=0,5,20,100", doc: "Measure the effect of linger.ms." },
    {
      line: "naru lab sweep partitions=1,12,100",
      doc: "Measure the effect of the partition count.",
    },
  ],
} as const satisfies CommandDeclaration;

export const simulateDeclaration = {
  name: "lab simulate",
  summary: "Compare settings on simulated brokers, with repeatable results.",
  details:
    "Each scenario runs once, on three brokers in virtual time. The steady load is 4000 records " +
    "of 1 KB per second, with distinct keys. The slow consumer spends a second on each record " +
    "of one poll. CPU and disk work take no time, so use 'naru lab compare' to measure speed. " +
    "One run can miss a rare loss, such as that of acks=1.",
  arguments: [
    {
      name: "settings",
      isRest: true,
      doc: "Goals as in 'naru lab compare', or one KEY=VALUE,VALUE,... as in 'naru lab sweep'.",
    },
  ],
  options: [
    {
      name: "scenario",
      kind: "list",
      value: "NAME",
      doc:
        "Scenario to run: steady-load, leader-killed, one-broker-left, power-cut, " +
        "consumer-killed or slow-consumer. May be repeated. Default: all.",
    },
    set,
    localBrokerOptions[1],
  ],
  examples: [
    {
      line: "naru lab simulate durability availability",
      doc: "Show what two goals gain and lose in each scenario.",
    },
    {
      line: "naru lab simulate linger.ms=0,5,20 --scenario steady-load",
      doc: "Show the effect of linger.ms on batches and latency.",
    },
  ],
} as const satisfies CommandDeclaration;

export const sizeDeclaration = {
  name: "lab size",
  summary: "Estimate the partitions, servers and threads that a topic needs.",
  details:
    "Each input is either measured or specified with an option. A peak is reported if it lasts " +
    "three whole minutes, and is in or within ten minutes of one of the day's three busiest " +
    "ten-minute periods. Group members with the same address count as one server.",
  arguments: [],
  options: [
    {
      name: "topic",
      kind: "text",
      value: "NAME",
      doc: "Topic to size. The incoming rate is taken from its busiest hour in the last day. A shorter peak is reported.",
    },
    { name: "rate", kind: "text", value: "RATE", doc: "Incoming rate, such as 100/s or 20MB/s." },
    {
      name: "headroom",
      kind: "text",
      value: "PERCENT",
      default: "20",
      doc: "Percentage added to the incoming rate.",
    },
    {
      name: "group",
      kind: "text",
      value: "ID",
      doc: "Measure the processing rate from the commits of this group while it has lag.",
    },
    {
      name: "per-server",
      kind: "text",
      value: "RATE",
      doc: "Processing rate of one server.",
    },
    {
      name: "threads",
      kind: "integer",
      value: "N",
      doc:
        "Threads per server. Default: 1, or the group members on one host times --concurrency. With " +
        "--handler: the maximum concurrency to test (default 4096).",
    },
    {
      name: "concurrency",
      kind: "integer",
      value: "N",
      doc:
        "Records that each member of --group currently processes at once. Default: --threads " +
        "divided by the members on one host, or 1.",
    },
    {
      name: "handler",
      kind: "text",
      value: "FILE",
      doc:
        "Call this module's default export with real records from the topic, at concurrency " +
        "1, 2, 4 and so on. Its side effects are real.",
    },
    {
      name: "per-partition",
      kind: "text",
      value: "RATE",
      doc: "Produce throughput of one partition. Default: measured if the incoming rate is in bytes.",
    },
    {
      name: "time",
      kind: "text",
      value: "DURATION",
      default: "1m",
      doc:
        "How long to observe the group. Measuring a partition takes 1/6 of this time, and " +
        "each handler step takes 1/20.",
    },
    set,
    json,
    ...clusterOptions,
    maxBytes,
    yes,
  ],
  examples: [
    {
      line: "naru lab size --topic emails --group senders",
      doc: "Measure an existing topic and consumer group.",
    },
    {
      line: "naru lab size --rate 100/s --per-server 30/s --threads 100",
      doc: "Calculate from known rates.",
    },
    {
      line: "naru lab size --topic emails --handler ./send-email.ts",
      doc: "Measure your own handler.",
    },
  ],
} as const satisfies CommandDeclaration;

export const heapDeclaration = {
  name: "lab heap",
  summary: "Compare GC pauses, throughput and memory use across heap settings.",
  arguments: [
    {
      name: "program",
      isRest: true,
      isOptional: true,
      doc: "Command that starts Node.js, after --. Default: a broker under benchmark load.",
    },
  ],
  options: [
    {
      name: "heap",
      kind: "list",
      value: "OPTIONS",
      doc: "Heap options to test instead of the default set, such as --heap=--max-semi-space-size=32.",
    },
    {
      name: "time",
      kind: "text",
      value: "DURATION",
      default: "1m",
      doc: "Duration of each test.",
    },
    {
      name: "session-timeout",
      kind: "text",
      value: "DURATION",
      doc: "Warn about GC pauses that approach this timeout. Default: 45s for your program, 9s for a broker.",
    },
    ...localBrokerOptions,
    sample,
    maxBytes,
  ],
  examples: [
    { line: "naru lab heap", doc: "Find NODE_OPTIONS for the Naru broker." },
    {
      line: "naru lab heap -- node consumer.ts",
      doc: "Test your own program with its own workload.",
    },
    {
      line: "naru lab heap --kafka-home ./kafka",
      doc: "Find KAFKA_HEAP_OPTS for Apache Kafka, comparing G1 and ZGC.",
    },
  ],
} as const satisfies CommandDeclaration;

export const runDeclaration = {
  name: "lab run",
  summary: "Run an OpenMessaging Benchmark workload and write the results as JSON.",
  details:
    "With --driver, the workload runs on the driver's bootstrap.servers unless you select another cluster.",
  arguments: [{ name: "workload", doc: "Workload YAML file." }],
  options: [
    {
      name: "driver",
      kind: "text",
      value: "FILE",
      doc: "Kafka driver YAML file. Default: Kafka's defaults with 3 replicas.",
    },
    {
      name: "own-cluster",
      kind: "switch",
      doc: "Start three temporary brokers and ignore the driver's bootstrap.servers.",
    },
    set,
    {
      name: "time",
      kind: "text",
      value: "DURATION",
      doc: "Override testDurationMinutes. The warmup is limited to 1/5 of this duration.",
    },
    {
      name: "output",
      kind: "text",
      value: "FILE",
      doc: "Path of the JSON results. Default: WORKLOAD-DRIVER-DATE.json.",
    },
    ...environment,
  ],
  examples: [
    { line: "naru lab run simple-workload.yaml", doc: "Run on three temporary brokers." },
    {
      line: "naru lab run simple-workload.yaml --driver kafka-latency.yaml",
      doc: "Run on the cluster named in the driver file.",
    },
  ],
} as const satisfies CommandDeclaration;

export type ProfileOptions = OptionsOf<typeof profileDeclaration>;
export type CompareOptions = OptionsOf<typeof compareDeclaration>;
export type SweepOptions = OptionsOf<typeof sweepDeclaration>;
export type ComparisonOptions = Omit<SweepOptions, "setting">;
export type SimulateOptions = OptionsOf<typeof simulateDeclaration>;
export type SizeOptions = OptionsOf<typeof sizeDeclaration>;
export type HeapOptions = OptionsOf<typeof heapDeclaration>;
export type RunOptions = OptionsOf<typeof runDeclaration>;
