import type { ConfigDefinition } from "@naru/config";

/** Configuration keys for Java metrics and configuration providers. */
export const metricConfigs = {
  "metric.reporters": {
    type: "list",
    default: "org.apache.kafka.common.metrics.JmxReporter",
    importance: "low",
    state: "does-not-apply",
    dynamic: "cluster-wide",
    doc: "Java classes that publish metrics. Naru cannot load Java classes.",
  },
  "metrics.num.samples": {
    type: "int",
    default: "2",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "does-not-apply",
    doc: "Number of samples kept per Java metric. Naru has no Java metrics.",
  },
  "metrics.recording.level": {
    type: "string",
    default: "INFO",
    importance: "low",
    state: "does-not-apply",
    doc: "Recording level of Java metrics. Naru has no Java metrics.",
  },
  "metrics.sample.window.ms": {
    type: "long",
    default: "30000",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "does-not-apply",
    doc: "Length of one sample of a Java metric. Naru has no Java metrics.",
  },
  "kafka.metrics.reporters": {
    type: "list",
    default: "",
    importance: "low",
    state: "does-not-apply",
    doc: "Java classes that publish Kafka's legacy metrics. Naru cannot load Java classes.",
  },
  "kafka.metrics.polling.interval.secs": {
    type: "int",
    default: "10",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "does-not-apply",
    doc: "Interval at which Kafka's legacy metrics are published. Naru cannot load Java classes.",
  },
  "telemetry.max.bytes": {
    type: "int",
    default: "1048576",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "does-not-apply",
    doc: "Maximum size of a client telemetry push. Naru does not accept client telemetry.",
  },
  "config.providers": {
    type: "list",
    default: "",
    importance: "low",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Names of the providers that resolve placeholders in the static configuration at startup. " +
      "FileConfigProvider, DirectoryConfigProvider and EnvVarConfigProvider are supported.",
  },
} as const satisfies Record<string, ConfigDefinition>;
