import * as path from "node:path";
import { cacheFolder } from "../kafka/installation.ts";
import { bringJars } from "../runner/jars.ts";
import { output } from "../runner/processes.ts";
import type { Need } from "../runner/suite.ts";

const sources = path.join(import.meta.dirname, "..", "..", "kafka-streams");
const libraries = path.join(cacheFolder, "kafka-streams", "libs");

/** Kafka Streams and its test driver, which Maven brings when they are not there yet. */
export const javaStreams: Need = {
  missing: () =>
    bringJars({ name: "Kafka Streams", pom: path.join(sources, "pom.xml"), libraries }),
};

/**
 * Compiles a program of `conformance/kafka-streams` into a folder. Gives the words after `java`.
 */
export async function compiledProgram(
  name: "Topologies" | "Shop",
  folder: string,
): Promise<string[]> {
  const classPath = [folder, path.join(libraries, "*")].join(path.delimiter);
  const words = [
    "-J-XX:TieredStopAtLevel=1",
    "-cp",
    classPath,
    "-d",
    folder,
    path.join(sources, `${name}.java`),
  ];
  await output("javac", words, { limitMs: 180_000 });
  return ["-cp", classPath, name];
}

/** Options for a Java process that lives for seconds. */
export const QUICK_START = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"];
