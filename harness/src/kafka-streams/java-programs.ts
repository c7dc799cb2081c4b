import * as path from "node:path";
import { cacheDirectory } from "../apache-kafka/installation.ts";
import { downloadJars } from "../apache-kafka/maven.ts";
import { output } from "../processes.ts";
import type { Prerequisite } from "../prerequisites.ts";

const sources = path.join(import.meta.dirname, "..", "..", "kafka-streams");
const libraries = path.join(cacheDirectory, "kafka-streams", "libs");

/** Requires Kafka Streams and its test driver, which Maven downloads on first use. */
export const javaStreams: Prerequisite = {
  missing: () =>
    downloadJars({ name: "Kafka Streams", pom: path.join(sources, "pom.xml"), libraries }),
};

/** Compiles a program in `harness/kafka-streams`, and returns the arguments of `java` for it. */
export async function compileProgram(
  name: "Topologies" | "Shop" | "Stateful",
  directory: string,
): Promise<string[]> {
  const classPath = [directory, path.join(libraries, "*")].join(path.delimiter);
  const args = [
    "-J-XX:TieredStopAtLevel=1",
    "-cp",
    classPath,
    "-d",
    directory,
    path.join(sources, `${name}.java`),
  ];
  await output("javac", args, { limitMs: 180_000 });
  return ["-cp", classPath, name];
}

/** JVM flags for a short-lived process. */
export const QUICK_START = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"];
