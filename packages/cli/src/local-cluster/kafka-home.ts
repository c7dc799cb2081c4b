import * as fs from "node:fs";
import * as path from "node:path";
import { diskSpace } from "@naru/broker/tools";
import { nodeRuntime } from "@naru/runtime/node";
import { JavaProcess } from "./java-process.ts";
import { log4jConfig } from "./log4j-config.ts";

const JAVA_MIN = 17;
const VERSION_TIMEOUT_MS = 30_000;
const FORMAT_TIMEOUT_MS = 300_000;
const INSTALL_KAFKA_ADVICE =
  "Download Apache Kafka 4 from https://kafka.apache.org/downloads, unpack it, and set " +
  "--kafka-home or KAFKA_HOME to its directory.";

/** The JVM heap of a controller, unless KAFKA_HEAP_OPTS is set. */
export const CONTROLLER_HEAP = "-Xms64M -Xmx1G";

/** An extracted Apache Kafka distribution, and the Java executable that runs it. */
export class KafkaHome {
  /** Such as "4.3.1". */
  readonly version: string;
  readonly #java: string;
  readonly #classPath: string;

  private constructor(
    java: string,
    libs: { readonly directory: string; readonly version: string },
  ) {
    this.#java = java;
    this.#classPath = path.join(libs.directory, "*");
    this.version = libs.version;
  }

  /**
   * Finds Kafka in this directory or KAFKA_HOME, and Java in JAVA_HOME or on the PATH. Rejects with
   * everything that is missing, and how to install it.
   */
  static async find(home = process.env["KAFKA_HOME"] ?? ""): Promise<KafkaHome> {
    const javaHome = process.env["JAVA_HOME"] ?? "";
    const java = javaHome === "" ? "java" : path.join(javaHome, "bin", "java");
    const libs = libsIn(home);
    const problems = [await javaProblem(java), libs].filter((each) => typeof each === "string");
    if (typeof libs === "string" || problems.length > 0) throw new Error(problems.join("\n"));
    return new KafkaHome(java, libs);
  }

  /** Runs `kafka-storage.sh format` with extra arguments for the node of a properties file. */
  async format(propertiesFile: string, clusterId: string, args: readonly string[]): Promise<void> {
    // Use `--flag=value`, because a cluster ID may start with a hyphen.
    const format = ["format", `--cluster-id=${clusterId}`, "--config", propertiesFile, ...args];
    const tool = this.#run(propertiesFile, [
      "-XX:TieredStopAtLevel=1",
      "kafka.tools.StorageTool",
      ...format,
    ]);
    if ((await tool.waitForExit(FORMAT_TIMEOUT_MS, "kafka-storage format")) === 0) return;
    throw new Error(
      `Apache Kafka failed to format the log directory configured in ${propertiesFile}:\n${tool.outputTail}`,
    );
  }

  /**
   * Starts a node like `kafka-server-start.sh`, with KAFKA_HEAP_OPTS, KAFKA_JVM_PERFORMANCE_OPTS
   * and KAFKA_OPTS. A node configured in `node.properties` logs to `node.log` in that directory.
   */
  start(
    propertiesFile: string,
    {
      heap = "-Xmx1G",
      env = process.env,
    }: { readonly heap?: string; readonly env?: NodeJS.ProcessEnv } = {},
  ): JavaProcess {
    const { KAFKA_HEAP_OPTS = heap, KAFKA_OPTS = "" } = env;
    const { KAFKA_JVM_PERFORMANCE_OPTS = "-XX:+UseG1GC -XX:MaxGCPauseMillis=20" } = env;
    const options = `${KAFKA_HEAP_OPTS} ${KAFKA_JVM_PERFORMANCE_OPTS} ${KAFKA_OPTS}`.match(/\S+/g);
    return this.#run(propertiesFile, [...(options ?? []), "kafka.Kafka", propertiesFile], env);
  }

  #run(propertiesFile: string, args: readonly string[], env = process.env): JavaProcess {
    const stem = propertiesFile.replace(/\.properties$/, "");
    const log4jFile = `${stem}.log4j2.properties`;
    const volume = diskSpace(nodeRuntime().disk, path.dirname(stem));
    writeIfChanged(log4jFile, propertiesText(log4jConfig(`${stem}.log`, volume?.totalBytes)));

    const systemProperties = [
      "-Djava.awt.headless=true",
      `-Dlog4j2.configurationFile=${log4jFile}`,
    ];
    return new JavaProcess(this.#java, [...systemProperties, "-cp", this.#classPath, ...args], env);
  }
}

/** Writes a private file. An unchanged file is kept, so that a restart works on a full disk. */
export function writeIfChanged(file: string, text: string): void {
  if (fs.existsSync(file) && fs.readFileSync(file, "utf8") === text) return;
  fs.writeFileSync(file, text, { mode: 0o600 });
}

/** Formats a Java properties file. Non-ASCII characters are escaped, as Java reads ISO 8859-1. */
export function propertiesText(
  values: Readonly<Record<string, string | number | boolean>>,
): string {
  const escape = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return Object.entries(values)
    .map(([key, value]) => `${key}=${String(value).replaceAll(/[^ -~]|\\/g, escape)}\n`)
    .join("");
}

/** Returns the directory and version of Kafka's jars, or an error message. */
function libsIn(home: string): { readonly directory: string; readonly version: string } | string {
  if (home === "") return `No Apache Kafka directory was specified. ${INSTALL_KAFKA_ADVICE}`;
  const directory = path.resolve(home, "libs");
  const names = fs.existsSync(directory) ? fs.readdirSync(directory) : [];
  const [version] = names.flatMap((name) => /^kafka_2\.\d+-([\d.]+)\.jar$/.exec(name)?.[1] ?? []);
  if (version === undefined)
    return `${directory}: found no kafka_2.13-*.jar. ${INSTALL_KAFKA_ADVICE}`;
  if (Number.parseInt(version) >= 4) return { directory, version };
  return `${directory}: found Apache Kafka ${version}, expected 4.0 or newer. ${INSTALL_KAFKA_ADVICE}`;
}

async function javaProblem(java: string): Promise<string | undefined> {
  const versionCheck = new JavaProcess(java, ["-version"]);
  await versionCheck.waitForExit(VERSION_TIMEOUT_MS, `${java} -version`);
  const version = /version "(?:1\.)?(\d+)/.exec(versionCheck.outputTail)?.[1];
  if (Number(version) >= JAVA_MIN) return undefined;
  return (
    `${java}: found ${version === undefined ? "no Java" : `Java ${version}`}, expected ` +
    `Java ${JAVA_MIN} or newer, which Apache Kafka requires. Install it, or set JAVA_HOME ` +
    "to its directory."
  );
}
