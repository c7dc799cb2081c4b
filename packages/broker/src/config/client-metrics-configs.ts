import type { ConfigTable } from "@naru/config";

const commonFields = { importance: "medium", state: "not-yet" } as const;

/**
 * Configuration keys of a client metrics subscription (KIP-714). An Apache Kafka quorum stores them
 * for its Java brokers. A Naru broker describes them and forwards changes, but does not collect
 * client metrics.
 */
export const clientMetricsConfigs = {
  "interval.ms": {
    ...commonFields,
    type: "int",
    default: "300000",
    doc: "Interval at which clients push their metrics.",
  },
  match: {
    ...commonFields,
    type: "list",
    default: "",
    doc: "Selects the clients that push metrics.",
  },
  metrics: {
    ...commonFields,
    type: "list",
    default: "",
    doc: "Prefixes of the metrics that are pushed.",
  },
} as const satisfies ConfigTable;
