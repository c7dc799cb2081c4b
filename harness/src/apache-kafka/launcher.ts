// Formats and launches Apache Kafka nodes. Every test and benchmark with a Java node uses this.
import { randomBytes } from "node:crypto";
import { output } from "../processes.ts";
import { javaArgs } from "./installation.ts";

const FORMAT_LIMIT_MS = 60_000;

export interface LaunchOptions {
  /** Apache Kafka version. Default: the version in pom.xml. */
  readonly version?: string | undefined;
  /** JVM heap flags, separated by spaces. */
  readonly heap?: string;
  /** Replaces the JVM flags that make a node small and quick to start. */
  readonly tuning?: readonly string[];
  /** Additional JVM flags, such as system properties. */
  readonly jvmFlags?: readonly string[];
}

/** Returns the arguments of `java` that run a node with this properties file. */
export function kafkaNodeArguments(
  propertiesFile: string,
  { jvmFlags = [], ...options }: LaunchOptions = {},
): string[] {
  return javaArgs([...jvmFlags, "kafka.Kafka", propertiesFile], options);
}

export interface FormatOptions extends Pick<LaunchOptions, "version"> {
  readonly clusterId: string;
  /** Additional flags of `kafka-storage format`, such as `--standalone`. */
  readonly flags?: readonly string[];
}

/** Runs `kafka-storage format` on the log directories of this properties file. */
export async function formatStorage(
  propertiesFile: string,
  { clusterId, flags = [], version }: FormatOptions,
): Promise<void> {
  // The flag and its value are one argument, because an id can start with a hyphen.
  const format = ["format", `--cluster-id=${clusterId}`, "--config", propertiesFile, ...flags];
  await output("java", javaArgs(["kafka.tools.StorageTool", ...format], { version }), {
    limitMs: FORMAT_LIMIT_MS,
  });
}

/** Returns a random cluster id or directory id, in Kafka's base64 form. */
export function randomUuid(): string {
  return randomBytes(16).toString("base64url");
}
