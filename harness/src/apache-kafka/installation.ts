import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { downloadJars } from "./maven.ts";
import { freePort } from "../ports.ts";
import { run } from "../processes.ts";

const sourceDirectory = path.join(import.meta.dirname, "../../apache-kafka");
const pom = path.join(sourceDirectory, "pom.xml");

/** Path of the Log4j configuration for every Java process. */
export const loggingFile = path.join(sourceDirectory, "log4j2.xml");
/** Path of the driver that runs several tools in one Java process. */
export const driverFile = path.join(sourceDirectory, "Tools.java");

/** The Apache Kafka version in pom.xml. */
export const kafkaVersion = /<kafka\.version>(.*)<\/kafka\.version>/.exec(
  fs.readFileSync(pom, "utf8"),
)![1]!;

/** The last version before 4.0, which the client also supports. */
export const olderKafkaVersion = "3.9.1";

/** The newest version whose feature levels Naru supports. */
export const newerKafkaVersion = "4.4.0";

/** Directory for downloads and builds. NARU_CONFORMANCE_CACHE overrides it. */
export const cacheDirectory =
  process.env["NARU_CONFORMANCE_CACHE"] ?? path.join(os.homedir(), ".cache", "naru-conformance");

/** Returns the directory of a version's jars. */
export function librariesDirectory(version = kafkaVersion): string {
  return path.join(cacheDirectory, version, "libs");
}

/** Stored with the jars, so that it is deleted with them. */
const classArchive = path.join(librariesDirectory(), "classes.jsa");
const ARCHIVE_LIMIT_MS = 180_000;

const installResults = new Map<string, Promise<string | undefined>>();

/** Downloads a version's jars once. Returns the reason if they are unavailable. */
export function apacheKafkaMissing(version = kafkaVersion): Promise<string | undefined> {
  const result = installResults.get(version) ?? install(version);
  installResults.set(version, result);
  return result;
}

async function install(version: string): Promise<string | undefined> {
  const libraries = librariesDirectory(version);
  // Excludes the 3.x logging binding. The POM declares the 4.x binding, and SLF4J allows only one.
  const options = [`-Dkafka.version=${version}`, "-DexcludeArtifactIds=slf4j-reload4j"];
  const missing = await downloadJars({ name: `Apache Kafka ${version}`, pom, libraries, options });
  if (missing === undefined && version === kafkaVersion) await archiveClasses();
  return missing;
}

/**
 * Creates a class data sharing archive, because the suites start hundreds of Java processes. The
 * archive is optional and only shortens startup.
 */
async function archiveClasses(): Promise<void> {
  if (fs.existsSync(classArchive)) return;
  const directory = fs.mkdtempSync(`${classArchive}-`);
  const [list, archive] = [
    path.join(directory, "classes.txt"),
    path.join(directory, "classes.jsa"),
  ];
  const ports = [await freePort(), await freePort()].map(String);
  const program = javaArgs([path.join(sourceDirectory, "UsualClasses.java"), directory, ...ports]);
  const limit = { limitMs: ARCHIVE_LIMIT_MS };
  await run("java", [`-XX:DumpLoadedClassList=${list}`, ...program], limit);
  const dump = [
    "-Xshare:dump",
    `-XX:SharedClassListFile=${list}`,
    `-XX:SharedArchiveFile=${archive}`,
  ];
  if ((await run("java", javaArgs(dump), limit)).code === 0) fs.renameSync(archive, classArchive);
  fs.rmSync(directory, { recursive: true });
}

/** Returns the arguments of `java` that run a class or source file with Kafka's classpath. */
export function javaArgs(
  main: readonly string[],
  options: {
    heap?: string;
    /** Replaces the flags that make a JVM small and quick to start. */
    tuning?: readonly string[];
    logLevel?: string;
    classes?: string;
    version?: string | undefined;
  } = {},
): string[] {
  const isArchived =
    (options.version ?? kafkaVersion) === kafkaVersion && fs.existsSync(classArchive);
  const quickStart = [
    "-XX:+UseSerialGC",
    "-XX:TieredStopAtLevel=1",
    // Logging is disabled because Java warns on stdout about an archive from another JVM version.
    ...(isArchived ? [`-XX:SharedArchiveFile=${classArchive}`, "-Xlog:disable"] : []),
  ];
  return [
    ...(options.heap ?? "-Xmx512M").split(" "),
    ...(options.tuning ?? quickStart),
    "-Djava.awt.headless=true",
    `-Dkafka.log.level=${options.logLevel ?? "WARN"}`,
    `-Dlog4j2.configurationFile=${loggingFile}`,
    "-cp",
    [
      path.join(librariesDirectory(options.version), "*"),
      ...(options.classes === undefined ? [] : [options.classes]),
    ].join(":"),
    ...main,
  ];
}

/** Returns environment variables that point `naru` at Apache Kafka and speed up JVM startup. */
export function kafkaHomeVariables(
  version?: string,
): Record<"KAFKA_HOME" | "KAFKA_JVM_PERFORMANCE_OPTS", string> {
  const tuning = javaArgs([], { version }).filter((arg) => arg.startsWith("-X"));
  return {
    KAFKA_HOME: path.dirname(librariesDirectory(version)),
    KAFKA_JVM_PERFORMANCE_OPTS: tuning.join(" "),
  };
}
