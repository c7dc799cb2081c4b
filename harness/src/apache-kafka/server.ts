import * as fs from "node:fs";
import * as path from "node:path";
import { newDirectory } from "../temp-directories.ts";
import { freePort } from "../ports.ts";
import { startBrokerProcess } from "../brokers/broker-process.ts";
import type { RunningBroker, StartOptions, Target } from "../brokers/target.ts";
import { formatStorage, kafkaNodeArguments, randomUuid } from "./launcher.ts";

export interface KafkaStartOptions extends StartOptions {
  /** Additional flags of `kafka-storage format`, used if the directory is not formatted. */
  readonly format?: readonly string[];
  /** Apache Kafka version. Default: the version in pom.xml. */
  readonly version?: string;
  /** Additional JVM flags, such as system properties. */
  readonly jvmFlags?: readonly string[];
}

/** Selects metadata.version 25, which every Apache Kafka 4.x opens and Naru uses by default. */
export const oldestFormat = ["--release-version", "4.0-IV3"];

/** Starts one Apache Kafka node that is both broker and controller. */
export async function startKafka(options: KafkaStartOptions = {}): Promise<RunningBroker> {
  const directory = options.directory ?? newDirectory("apache-kafka");
  const port = options.port ?? (await freePort());
  const properties = path.join(newDirectory("properties"), "server.properties");
  const settings = { ...kafkaSettings(directory, port, await freePort()), ...options.settings };
  fs.writeFileSync(
    properties,
    Object.entries(settings)
      .map(([key, value]) => `${key}=${value}\n`)
      .join(""),
  );
  if (!fs.existsSync(path.join(directory, "meta.properties"))) {
    const { format = oldestFormat, version } = options;
    const flags = ["--standalone", ...format];
    await formatStorage(properties, { clusterId: randomUuid(), flags, version });
  }
  const words = kafkaNodeArguments(properties, {
    heap: "-Xms256M -Xmx1G",
    version: options.version,
    jvmFlags: options.jvmFlags ?? [],
  });
  return startBrokerProcess({ command: "java", words, port, directory });
}

function kafkaSettings(
  directory: string,
  port: number,
  controllerPort: number,
): Record<string, string> {
  return {
    "process.roles": "broker,controller",
    "node.id": "1",
    listeners: `PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:${controllerPort}`,
    "advertised.listeners": `PLAINTEXT://127.0.0.1:${port}`,
    "controller.listener.names": "CONTROLLER",
    "controller.quorum.bootstrap.servers": `127.0.0.1:${controllerPort}`,
    "log.dirs": directory,
    "offsets.topic.num.partitions": "1",
    "offsets.topic.replication.factor": "1",
    "transaction.state.log.num.partitions": "1",
    "transaction.state.log.replication.factor": "1",
    "transaction.state.log.min.isr": "1",
    "share.coordinator.state.topic.replication.factor": "1",
    "share.coordinator.state.topic.min.isr": "1",
  };
}

export const kafkaTarget: Target = { name: "apache-kafka", start: startKafka };
