import { clusterOptions, type CommandDeclaration, type OptionsOf } from "../command.ts";
import { lateAfter } from "../lag/lag-options.ts";

const options = [
  ...clusterOptions,
  {
    name: "listen",
    kind: "text",
    value: "HOST:PORT",
    default: "localhost:8092",
    doc: "Where it serves HTTP. Beyond loopback it needs --token-file or --insecure-listen.",
  },
  {
    name: "token-file",
    kind: "text",
    value: "FILE",
    doc: "Holds a secret of 16 characters or more: people log in with it, Prometheus sends it as a bearer token.",
  },
  { name: "insecure-listen", kind: "switch", doc: "Let everybody in who reaches the address." },
  { name: "read-only", kind: "switch", doc: "Forbid all that changes something." },
  {
    name: "public-url",
    kind: "text",
    value: "URL",
    doc: "The address under which others reach it: for links in alerts, and the one host name that it answers to.",
  },
  {
    name: "interval",
    kind: "text",
    value: "TIME",
    default: "10s",
    doc: "From one look at the offsets to the next.",
  },
  lateAfter,
  {
    name: "history",
    kind: "text",
    value: "FILE",
    doc: "The SQLite file of the history. Default: one for each cluster in the user's state folder.",
  },
  {
    name: "no-history",
    kind: "switch",
    doc: "Keep no history. Alerts that are not over are sent again after a restart.",
  },
  {
    name: "cluster-name",
    kind: "text",
    value: "NAME",
    default: "default",
    doc: "The cluster in labels, in Burrow's paths and in alerts.",
  },
  {
    name: "detail",
    kind: "text",
    value: "LEVEL",
    default: "partition",
    doc: "The finest series that are exported: partition, topic or group.",
  },
  {
    name: "datadog",
    kind: "text",
    value: "HOST:PORT",
    doc: "Send each look to this DogStatsD agent.",
  },
  {
    name: "otlp",
    kind: "text",
    value: "URL",
    doc: "Send each look to this OpenTelemetry collector, over HTTP.",
  },
  {
    name: "alert",
    kind: "list",
    value: "RECEIVER",
    doc: "slack:URL, webhook:URL, exec:PROGRAM, or @FILE with such lines, which others cannot see. May be repeated.",
  },
  {
    name: "mute",
    kind: "list",
    value: "PATTERN",
    doc: "Groups that wake nobody, such as 'report-*'. May be repeated.",
  },
  {
    name: "test-alert",
    kind: "switch",
    doc: "Send a trial alert to each receiver, say how it went, and end.",
  },
] as const;

export const monitorDeclaration = {
  words: "monitor",
  takesStrayWords: true,
  summary: "Watch the lag of all groups: metrics, Burrow's interface, alerts.",
  details:
    "Works with any Kafka from 3.0 on. It joins no group, commits nothing and creates nothing.",
  arguments: [],
  options,
  examples: [
    {
      line: "naru monitor --alert @alerts.txt",
      doc: "Tells when a group falls behind; /metrics on port 8092.",
    },
    {
      line: "naru monitor --listen 0.0.0.0:8092 --token-file token.txt",
      doc: "For a Prometheus on another machine.",
    },
  ],
} as const satisfies CommandDeclaration;

export type MonitorFlagValues = OptionsOf<typeof monitorDeclaration>;

export const consoleDeclaration = {
  words: "console",
  takesStrayWords: true,
  summary: "Serve a web console for a cluster: topics, records, brokers, lag over time.",
  details:
    "It does all that 'naru monitor' does, too. Everybody who opens it acts as the user of --command-config.",
  arguments: [],
  options: [
    ...options,
    {
      name: "schema-registry",
      kind: "text",
      value: "URL",
      doc: "For records in Avro, Protobuf or JSON Schema. It may have user:password@ in it; @FILE holds such a URL.",
    },
  ],
  examples: [
    { line: "naru console", doc: "At http://localhost:8092, for the broker on this machine." },
    {
      line: "naru console --command-config msk.properties --read-only",
      doc: "For a cluster elsewhere, to look only.",
    },
  ],
} as const satisfies CommandDeclaration;

export type ConsoleFlagValues = OptionsOf<typeof consoleDeclaration>;
