import * as fs from "node:fs";
import * as path from "node:path";
import { newDirectory } from "../temp-directories.ts";
import { freePort } from "../ports.ts";
import { type BrokerProcess, startBrokerProcess } from "../brokers/broker-process.ts";
import { serverProperties, type Settings } from "../brokers/settings.ts";
import type { RunningBroker, StartOptions, Target } from "../brokers/target.ts";
import { formatStorage, kafkaNodeArguments, type LaunchOptions, randomUuid } from "./launcher.ts";

export interface KafkaStartOptions extends StartOptions, LaunchOptions {
  /** Additional flags of `kafka-storage format`, used if the directory is not formatted. */
  readonly format?: readonly string[];
  /** Default: a random id. */
  readonly clusterId?: string;
}

/** Selects metadata.version 25, which every Apache Kafka 4.x opens and Naru uses by default. */
export const oldestFormat = ["--release-version", "4.0-IV3"];

/** Starts one Apache Kafka node with small internal topics, and waits until it responds. */
export async function startKafka(options: KafkaStartOptions = {}): Promise<RunningBroker> {
  const settings = {
    "offsets.topic.num.partitions": "1",
    "transaction.state.log.num.partitions": "1",
    ...options.settings,
  };
  return startBrokerProcess(
    await prepareKafka({ ...options, format: options.format ?? oldestFormat, settings }),
  );
}

/**
 * Configures and formats a node, and returns the command that starts or restarts it. The node is
 * also the only controller, unless `process.roles` is `broker`.
 */
export async function prepareKafka(options: KafkaStartOptions): Promise<BrokerProcess> {
  const { directory = newDirectory("apache-kafka"), port = await freePort() } = options;
  const isBrokerOnly = options.settings?.["process.roles"] === "broker";
  const properties = serverProperties({
    ...kafkaSettings(directory, port, await freePort()),
    ...(isBrokerOnly && { listeners: `PLAINTEXT://127.0.0.1:${port}` }),
    ...options.settings,
  });

  if (!fs.existsSync(path.join(directory, "meta.properties"))) {
    const { clusterId = randomUuid(), format = [], version } = options;
    const flags = isBrokerOnly ? format : ["--standalone", ...format];
    await formatStorage(properties, { clusterId, flags, version });
  }

  const args = kafkaNodeArguments(properties, { heap: "-Xms256M -Xmx1G", ...options });
  return { command: "java", args, port, directory };
}

function kafkaSettings(directory: string, port: number, controllerPort: number): Settings {
  return {
    "process.roles": "broker,controller",
    "node.id": "1",
    listeners: `PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:${controllerPort}`,
    "advertised.listeners": `PLAINTEXT://127.0.0.1:${port}`,
    "controller.listener.names": "CONTROLLER",
    "controller.quorum.bootstrap.servers": `127.0.0.1:${controllerPort}`,
    "log.dirs": directory,
    "offsets.topic.replication.factor": "1",
    "transaction.state.log.replication.factor": "1",
    "transaction.state.log.min.isr": "1",
    "share.coordinator.state.topic.replication.factor": "1",
    "share.coordinator.state.topic.min.isr": "1",
  };
}

export const kafkaTarget: Target = { name: "apache-kafka", start: startKafka };
