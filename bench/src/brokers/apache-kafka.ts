import * as fs from "node:fs";
import * as path from "node:path";
import {
  apacheKafkaMissing,
  javaArgs,
  kafkaVersion,
} from "@naru/harness/apache-kafka/installation";
import { formatStorage, kafkaNodeArguments, randomUuid } from "@naru/harness/apache-kafka/launcher";
import { newDirectory } from "@naru/harness/temp-directories";
import { freePort } from "@naru/harness/ports";
import { output } from "@naru/harness/processes";
import type { Contestant, MeasuredBroker, StartOptions } from "./measured-broker.ts";
import { spawnBroker } from "./spawned-broker.ts";

/** The JVM flags that Kafka's start scripts use. */
const JVM_FLAGS = [
  "-server",
  "-XX:+UseG1GC",
  "-XX:MaxGCPauseMillis=20",
  "-XX:InitiatingHeapOccupancyPercent=35",
  "-XX:+ExplicitGCInvokesConcurrent",
  "-XX:MaxInlineLevel=15",
];

/** Heap sizes of the server and the tools, as in Kafka's scripts. */
const SERVER_HEAP = "-Xms256M -Xmx1G";
const TOOL_HEAP = "-Xmx512M";
const TOOL_LIMIT_MS = 240_000;
const CLUSTER_ID = randomUuid();

/** Returns the `java` arguments that run one of Kafka's tools. */
export function toolArgs(className: string, words: readonly string[]): string[] {
  return javaArgs([className, ...words], { heap: TOOL_HEAP, tuning: tuning() });
}

/** Runs one of Kafka's tools and returns its output. */
export type RunTool = (className: string, words: readonly string[]) => Promise<string>;

/** Runs the tool in a new JVM, as Kafka's scripts do. */
export const runTool: RunTool = (className, words) =>
  output("java", toolArgs(className, words), { limitMs: TOOL_LIMIT_MS });

/** Returns the `java` arguments that start a Kafka node from a properties file. */
export function serverArgs(properties: string): string[] {
  return kafkaNodeArguments(properties, { heap: SERVER_HEAP, tuning: tuning() });
}

function tuning(): string[] {
  // A killed JVM leaves its native libraries and performance counters in the temporary directory.
  return [...JVM_FLAGS, `-Djava.io.tmpdir=${newDirectory("bench-java")}`, "-XX:-UsePerfData"];
}

/** A single KRaft node in combined mode (broker and controller). */
export const apacheKafka: Contestant = {
  name: "Apache Kafka",
  version: `Apache Kafka ${kafkaVersion}: KRaft, ${SERVER_HEAP}, the flags of its own script; acks=all means page cache`,
  missing: apacheKafkaMissing,
  spawn: spawnKafka,
};

async function spawnKafka(options: StartOptions = {}): Promise<MeasuredBroker> {
  const { directory = newDirectory("bench-kafka"), port = await freePort() } = options;
  const properties = path.join(newDirectory("bench-properties"), "server.properties");
  const settings = { ...serverSettings(directory, port, await freePort()), ...options.settings };
  const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}\n`);
  fs.writeFileSync(properties, lines.join(""));
  if (!fs.existsSync(path.join(directory, "meta.properties"))) {
    const flags = settings["process.roles"] === "broker" ? [] : ["--standalone"];
    await formatStorage(properties, { clusterId: CLUSTER_ID, flags });
  }
  const words = serverArgs(properties);
  return spawnBroker(["java", ...words], { port, directory });
}

function serverSettings(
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
    "offsets.topic.replication.factor": "1",
    "transaction.state.log.replication.factor": "1",
    "transaction.state.log.min.isr": "1",
    "share.coordinator.state.topic.replication.factor": "1",
    "share.coordinator.state.topic.min.isr": "1",
  };
}
