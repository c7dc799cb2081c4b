/**
 * Compiles or installs the Java, Python and Go test programs and their dependencies into the cache.
 */
import * as fs from "node:fs";
import * as path from "node:path";
import {
  apacheKafkaMissing,
  cacheDirectory,
  librariesDirectory,
} from "@naru/harness/apache-kafka/installation";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { hasCommand, lastLines, run } from "@naru/harness/processes";

const sourceDirectory = path.join(import.meta.dirname, "../../programs/group-members");
/** On a fresh machine, all builds and installations compete for the CPU. */
const BUILD_LIMIT_MS = 600_000;

/** Path of the binary built from `programs/group-members/franz-go`. */
export const franzGoProgram = path.join(cacheDirectory, "franz-go-member");
const pythonDirectory = path.join(cacheDirectory, "python");
/** The Python interpreter that has confluent-kafka installed. */
export const pythonCommand = pythonIn(pythonDirectory);
/** The group member program for confluent-kafka. */
export const pythonProgram = path.join(sourceDirectory, "member.py");
/** Output directory of the compiled Member.java. */
export const javaClasses = path.join(cacheDirectory, "members");

/** Runs a build step. Returns undefined on success, or a description of the failure. */
export async function runBuildStep(
  command: string,
  args: readonly string[],
  cwd = sourceDirectory,
): Promise<string | undefined> {
  const result = await run(command, args, { cwd, limitMs: BUILD_LIMIT_MS });
  if (result.code === 0) return undefined;
  const outputTail = lastLines(`${result.stdout}${result.stderr}`, 3).trim();
  return `${command} ${args.slice(0, 3).join(" ")} ended with ${result.code ?? result.signal}: ${outputTail}`;
}

/** Creates a prerequisite that runs `work` at most once and caches the result. */
export function memoizedNeed(work: () => Promise<string | undefined>): Prerequisite {
  let result: Promise<string | undefined> | undefined;
  return { missing: () => (result ??= work()) };
}

let lastGoBuild: Promise<string | undefined> = Promise.resolve(undefined);

/** Builds Go programs one at a time. Concurrent builds would each compile the standard library. */
export function buildGoProgram(program: string, directory: string): Promise<string | undefined> {
  lastGoBuild = lastGoBuild.then(() =>
    runBuildStep("go", ["build", "-o", program, "."], directory),
  );
  return lastGoBuild;
}

/** Builds the franz-go group member. Go downloads its modules. */
export const franzGo: Prerequisite = memoizedNeed(async () => {
  if (!(await hasCommand("go"))) return "there is no go to build the member of franz-go";
  // Go's build cache makes this fast if nothing has changed.
  return buildGoProgram(franzGoProgram, path.join(sourceDirectory, "franz-go"));
});

/** Installs space-separated requirements into a virtual environment in `directory`. */
function pythonWith(requirement: string, directory: string): Prerequisite {
  return memoizedNeed(async () => {
    if (!(await hasCommand("python3"))) return `there is no python3 to bring ${requirement}`;
    const stamp = `${requirement}\n`;
    const markerFile = path.join(directory, "complete");
    if (fs.existsSync(markerFile) && fs.readFileSync(markerFile, "utf8") === stamp)
      return undefined;
    const problem =
      (await runBuildStep("python3", ["-m", "venv", "--clear", directory])) ??
      (await runBuildStep(pythonIn(directory), [
        "-m",
        "pip",
        "install",
        "-q",
        ...requirement.split(" "),
      ]));
    if (problem === undefined) fs.writeFileSync(markerFile, stamp);
    return problem;
  });
}

function pythonIn(directory: string): string {
  return path.join(directory, "bin", "python");
}

/** Installs confluent-kafka in a virtual environment. */
export const confluentKafka = pythonWith("confluent-kafka==2.16.2", pythonDirectory);

const registryDirectory = path.join(cacheDirectory, "python-schema-registry");
/** Python with confluent-kafka's schema registry client and serializers, and with protoc. */
export const pythonWithSchemaRegistry = {
  command: pythonIn(registryDirectory),
  need: pythonWith(
    "confluent-kafka[schemaregistry,avro,protobuf,json]==2.16.2 grpcio-tools==1.86.1",
    registryDirectory,
  ),
};

const otlpDirectory = path.join(cacheDirectory, "opentelemetry-proto");
/** A Python environment with OpenTelemetry's protobuf definitions. */
export const openTelemetryProto = {
  command: pythonIn(otlpDirectory),
  need: pythonWith("opentelemetry-proto==1.46.2", otlpDirectory),
};

/** A Python environment with one version of kafka-python. */
export interface KafkaPython {
  readonly version: string;
  readonly command: string;
  readonly need: Prerequisite;
}

export function kafkaPython(version: string): KafkaPython {
  const directory = path.join(cacheDirectory, `kafka-python-${version}`);
  const need = pythonWith(`kafka-python==${version}`, directory);
  return { version, command: pythonIn(directory), need };
}

/** Member.java, compiled against Apache Kafka's jars. */
export const javaMember: Prerequisite = memoizedNeed(async () => {
  const missing = await apacheKafkaMissing();
  if (missing !== undefined) return missing;
  if (!(await hasCommand("javac"))) return "there is no javac to compile Member.java";
  const args = ["-d", javaClasses, "-cp", path.join(librariesDirectory(), "*"), "Member.java"];
  return runBuildStep("javac", ["-J-XX:TieredStopAtLevel=1", ...args]);
});
