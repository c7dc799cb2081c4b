import type { ForeignSuite } from "../foreign-suite.ts";
import { javaClients, javaClientsOnThree } from "./apache-kafka.ts";
import { franzGo, franzGoOnThree } from "./franz-go.ts";
import { kafkaGo } from "./kafka-go.ts";
import { kafkaPython } from "./kafka-python.ts";
import { programs } from "./programs.ts";
import { reportedBugs } from "./reported-bugs.ts";
import { rskafka } from "./rskafka.ts";
import { sarama } from "./sarama.ts";
import { confluentSchemaRegistry, registryClients } from "./schema-registry.ts";
import { shareConsumers } from "./share-consumers.ts";

/** The third-party test suites, in the order that the page lists them. */
export const foreignSuites: readonly ForeignSuite[] = [
  franzGo,
  franzGoOnThree,
  sarama,
  kafkaGo,
  kafkaPython,
  rskafka,
  javaClients,
  javaClientsOnThree,
  confluentSchemaRegistry,
];

export const allSuites: readonly ForeignSuite[] = [
  ...foreignSuites,
  programs,
  registryClients,
  shareConsumers,
  reportedBugs,
];
