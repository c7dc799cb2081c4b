import type { ThirdPartySuite } from "../third-party-suite.ts";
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
export const thirdPartySuites: readonly ThirdPartySuite[] = [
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

export const allSuites: readonly ThirdPartySuite[] = [
  ...thirdPartySuites,
  programs,
  registryClients,
  shareConsumers,
  reportedBugs,
];
