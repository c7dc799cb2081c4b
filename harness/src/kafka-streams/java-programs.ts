import * as path from "node:path";
import { cacheDirectory, kafkaVersion } from "../apache-kafka/installation.ts";
import { downloadJars } from "../apache-kafka/maven.ts";
import { output } from "../processes.ts";
import type { Prerequisite } from "../prerequisites.ts";

const sources = path.join(import.meta.dirname, "..", "..", "kafka-streams");

function librariesOf(version: string): string {
  return path.join(cacheDirectory, `kafka-streams-${version}`, "libs");
}

/** Downloads Kafka Streams and its test driver once. Returns the reason if they are unavailable. */
export function javaStreamsMissing(version: string): Promise<string | undefined> {
  return downloadJars({
    name: `Kafka Streams ${version}`,
    pom: path.join(sources, "pom.xml"),
    libraries: librariesOf(version),
    options: [`-Dkafka.version=${version}`],
  });
}

/** Requires the default version of Kafka Streams. */
export const javaStreams: Prerequisite = { missing: () => javaStreamsMissing(kafkaVersion) };

/** Compiles a program in `harness/kafka-streams`, and returns the arguments of `java` for it. */
export function compileProgram(
  name: "Topologies" | "Shop" | "Stateful",
  directory: string,
  version: string = kafkaVersion,
): Promise<string[]> {
  return compileSource(path.join(sources, `${name}.java`), directory, version);
}

/** Compiles a Kafka Streams program, and returns the arguments of `java` for it. */
export async function compileSource(
  source: string,
  directory: string,
  version: string,
): Promise<string[]> {
  const classPath = [directory, path.join(librariesOf(version), "*")].join(path.delimiter);
  const args = ["-J-XX:TieredStopAtLevel=1", "-cp", classPath, "-d", directory, source];
  await output("javac", args, { limitMs: 180_000 });
  return ["-cp", classPath, path.basename(source, ".java")];
}

/** JVM flags for a short-lived process. */
export const QUICK_START = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"];
