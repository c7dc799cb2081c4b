import {
  ELECTION,
  type FaultName,
  LIMIT_SECONDS,
  measurementName,
  type Operation,
  operations,
  ROUNDS,
  SEND_PAUSE_MS,
} from "../load/failover/failover-load.ts";
import type { Row, Section } from "./section.ts";

const faultLabels: Readonly<Record<FaultName, string>> = {
  kill: "Kill",
  freeze: "Freeze",
  vanish: "Vanished host",
};

const operationLabels: Readonly<Record<Operation, string>> = {
  write: "next write",
  read: "next read",
  "read without coordinator": "next read if the coordinator fails too",
};

export const failover: Section = {
  title: "Failover",
  run: "failover",
  description: [
    "The figures are seconds from the failure of a partition's leader until a client's next acknowledged write or next read. " +
      `Each of ${ROUNDS} rounds starts a new cluster of three Naru nodes in network namespaces for each fault. ` +
      "All clients run on that cluster at the same time, with their default settings. The failed node is not the active controller.\n",
    "- **A kill** is `SIGKILL`, so the kernel closes the node's connections.",
    "- **A freeze** is `SIGSTOP`. The kernel still accepts connections and data.",
    "- **A vanished host** drops every packet, as after a power failure.\n",
    `A producer awaits one record at a time, with a pause of ${SEND_PAUSE_MS} ms. ` +
      "Each consumer is alone in its group, and a separate producer writes to the new leader as soon as it is elected. " +
      "The election is the time until a surviving broker reports that leader, so no client can resume much earlier. " +
      `A trial ends after ${LIMIT_SECONDS} s. [The method](README.md#the-failover-trials) has the details.`,
  ].join("\n"),
  columns: [
    { heading: "Naru's producer and consumer", contestant: "naru" },
    { heading: "Naru's listener", contestant: "listener", isVariant: true },
    { heading: "The election", contestant: ELECTION, isVariant: true },
    { heading: "Java", contestant: "java" },
    { heading: "KafkaJS", contestant: "kafkajs" },
  ],
  rows: Object.entries(faultLabels).flatMap(([fault, label]) =>
    operations.map((operation): Row => ({
      label: `${label}, ${operationLabels[operation]}, s`,
      measurement: measurementName(fault as FaultName, operation),
      better: "lower",
    })),
  ),
  limit: LIMIT_SECONDS,
};
