import {
  apacheKafkaMissing,
  javaArgs,
  newerKafkaVersion,
} from "@naru/harness/apache-kafka/installation";
import { randomUuid } from "@naru/harness/apache-kafka/launcher";
import { prepareKafka } from "@naru/harness/apache-kafka/server";
import { newDirectory } from "@naru/harness/temp-directories";
import { output } from "@naru/harness/processes";
import type { Contestant } from "./measured-broker.ts";
import { spawnBroker } from "./spawned-broker.ts";

/** The benchmarks compare Naru with the newest release of the broker and its Java libraries. */
export const PEER_VERSION = newerKafkaVersion;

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

/** Downloads Kafka's tools and Java client once. Throws if they are unavailable. */
export async function installKafkaTools(): Promise<void> {
  const reason = await apacheKafkaMissing(PEER_VERSION);
  if (reason !== undefined) throw new Error(`This benchmark needs Apache Kafka's tools. ${reason}`);
}

/** Returns the `java` arguments that run one of Kafka's tools. */
export function toolArgs(className: string, args: readonly string[]): string[] {
  return javaArgs([className, ...args], {
    heap: TOOL_HEAP,
    tuning: tuning(),
    version: PEER_VERSION,
  });
}

/** Runs one of Kafka's tools and returns its output. */
export type RunTool = (className: string, args: readonly string[]) => Promise<string>;

/** Runs the tool in a new JVM, as Kafka's scripts do. */
export const runTool: RunTool = async (className, args) => {
  await installKafkaTools();
  return output("java", toolArgs(className, args), { limitMs: TOOL_LIMIT_MS });
};

function tuning(): string[] {
  // A killed JVM leaves its native libraries and performance counters in the temporary directory.
  return [...JVM_FLAGS, `-Djava.io.tmpdir=${newDirectory("bench-java")}`, "-XX:-UsePerfData"];
}

/** A single KRaft node in combined mode (broker and controller). */
export const apacheKafka: Contestant = {
  name: "Apache Kafka",
  version: `Apache Kafka ${PEER_VERSION}: KRaft, ${SERVER_HEAP}, the flags of its own script; acks=all means page cache`,
  unavailableReason: () => apacheKafkaMissing(PEER_VERSION),
  async spawn(options) {
    const launch = {
      clusterId: CLUSTER_ID,
      heap: SERVER_HEAP,
      tuning: tuning(),
      version: PEER_VERSION,
    };
    const { command, args, ...location } = await prepareKafka({ ...options, ...launch });
    return spawnBroker([command, ...args], location);
  },
};
