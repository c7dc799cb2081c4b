import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { bringJars } from "../runner/jars.ts";
import { freePort } from "../runner/ports.ts";
import { run } from "../runner/processes.ts";

const here = path.join(import.meta.dirname, "..", "..", "apache-kafka");
const pom = path.join(here, "pom.xml");

/** The logging configuration of every Java process that we start. */
export const loggingFile = path.join(here, "log4j2.xml");
/** The driver that runs several tools in one Java process. */
export const driverFile = path.join(here, "Tools.java");
/** The program that writes transactions with Kafka's own client. */
export const transactionsFile = path.join(here, "Transactions.java");
/** The program that asks Kafka's own classes for the rules of consumer groups. */
export const groupRulesFile = path.join(here, "GroupRules.java");
/** Places keys as Kafka's producer does. */
export const partitionsFile = path.join(here, "Partitions.java");

/** The program that asks the assignors of Kafka's consumer. */
export const clientAssignorsFile = path.join(here, "ClientAssignors.java");

/** The version that the pom names. */
export const kafkaVersion = /<kafka\.version>(.*)<\/kafka\.version>/.exec(
  fs.readFileSync(pom, "utf8"),
)![1]!;

/** The last version before 4.0, which users of our client still run. */
export const olderKafkaVersion = "3.9.1";

/** Where what is brought or built stays; NARU_CONFORMANCE_CACHE moves it. */
export const cacheFolder =
  process.env["NARU_CONFORMANCE_CACHE"] ?? path.join(os.homedir(), ".cache", "naru-conformance");

/** The folder of a version's jars. */
export function librariesFolder(version = kafkaVersion): string {
  return path.join(cacheFolder, version, "libs");
}

/** It lies among the jars, and is removed with them. */
const classArchive = path.join(librariesFolder(), "classes.jsa");
const ARCHIVE_LIMIT_MS = 180_000;

const responses = new Map<string, Promise<string | undefined>>();

/** Brings a version's jars once; undefined when they are there, else the reason why not. */
export function apacheKafkaMissing(version = kafkaVersion): Promise<string | undefined> {
  const response = responses.get(version) ?? install(version);
  responses.set(version, response);
  return response;
}

async function install(version: string): Promise<string | undefined> {
  const libraries = librariesFolder(version);
  // The logger of 3.x: the pom names that of 4.x, and there can be one.
  const options = [`-Dkafka.version=${version}`, "-DexcludeArtifactIds=slf4j-reload4j"];
  const missing = await bringJars({ name: `Apache Kafka ${version}`, pom, libraries, options });
  if (missing === undefined && version === kafkaVersion) await archiveClasses();
  return missing;
}

/**
 * Has Java keep Kafka's usual classes parsed and verified (class data sharing): conformance starts
 * hundreds of Java processes. Without the archive they run all the same.
 */
async function archiveClasses(): Promise<void> {
  if (fs.existsSync(classArchive)) return;
  const folder = fs.mkdtempSync(`${classArchive}-`);
  const [list, archive] = [path.join(folder, "classes.txt"), path.join(folder, "classes.jsa")];
  const ports = [await freePort(), await freePort()].map(String);
  const program = javaWords([path.join(here, "UsualClasses.java"), folder, ...ports]);
  const limit = { limitMs: ARCHIVE_LIMIT_MS };
  await run("java", [`-XX:DumpLoadedClassList=${list}`, ...program], limit);
  const dump = [
    "-Xshare:dump",
    `-XX:SharedClassListFile=${list}`,
    `-XX:SharedArchiveFile=${archive}`,
  ];
  if ((await run("java", javaWords(dump), limit)).code === 0) fs.renameSync(archive, classArchive);
  fs.rmSync(folder, { recursive: true });
}

/** The words after `java` that run a class (or a source file) of, or on, Apache Kafka. */
export function javaWords(
  main: readonly string[],
  options: {
    heap?: string;
    logLevel?: string;
    classes?: string;
    version?: string | undefined;
  } = {},
): string[] {
  const isArchived =
    (options.version ?? kafkaVersion) === kafkaVersion && fs.existsSync(classArchive);
  return [
    ...(options.heap ?? "-Xmx512M").split(" "),
    "-XX:+UseSerialGC",
    "-XX:TieredStopAtLevel=1",
    // Java warns on standard output of an archive that another Java has made.
    ...(isArchived ? [`-XX:SharedArchiveFile=${classArchive}`, "-Xlog:disable"] : []),
    "-Djava.awt.headless=true",
    `-Dkafka.log.level=${options.logLevel ?? "WARN"}`,
    `-Dlog4j2.configurationFile=${loggingFile}`,
    "-cp",
    [
      path.join(librariesFolder(options.version), "*"),
      ...(options.classes === undefined ? [] : [options.classes]),
    ].join(":"),
    ...main,
  ];
}
