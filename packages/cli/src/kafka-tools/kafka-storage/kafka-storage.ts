import path from "node:path";
import {
  metadataVersionName,
  formatDirectory,
  readIdentity,
  type ScramUpsertion,
} from "@naru/broker/tools";
import type { ConfigEntry } from "@naru/config";
import { randomUuid } from "@naru/protocol";
import type { Runtime } from "@naru/runtime";
import { printText, type Io } from "../../io.ts";
import { fileProperties } from "../framework/client-properties.ts";
import { reportFailures, runTool, usageError } from "../framework/tool.ts";
import { listOf } from "../../secure/secure-entries.ts";
import type { Services } from "../../services.ts";
import { featuresOf, scramUserOf } from "./bootstrap-records.ts";
import { initialVoters } from "./initial-voters.ts";
import { flags, shortFlags, type ToolOptions } from "./flags.ts";

const description = "usage: kafka-storage {info,format,random-uuid} ...";
/** Kafka's default for `log.dir`. */
const DEFAULT_DIRECTORY = "/tmp/kafka-logs";

/** The storage settings of a node's server.properties. */
interface StorageConfig {
  /** The log directories, sorted. Naru supports only one, but Apache Kafka supports several. */
  readonly directories: readonly string[];
  readonly metadataDirectory: string;
  readonly nodeId: number;
  readonly entries: readonly ConfigEntry[];
}

/** Apache Kafka's kafka-storage: formats or describes a log directory. */
export function kafkaStorage(args: readonly string[], services: Services, io: Io): Promise<number> {
  const expandedArgs = args.map((arg) =>
    Object.hasOwn(shortFlags, arg) ? `--${shortFlags[arg]}` : arg,
  );
  return runTool(
    { flags, description, descriptionWithoutArguments: description },
    { args: expandedArgs, io },
    (options) =>
      reportFailures(io, async () => {
        const { runtime } = services;
        if (args[0] === "info") return info(await configOf(options, services), runtime, io);
        if (args[0] === "format")
          await format(options, await configOf(options, services), runtime, io);
        else if (args[0] === "random-uuid") io.out(randomUuid(runtime.random));
        else throw usageError(description);
        return 0;
      }),
  );
}

function requireFlag(options: ToolOptions, name: "config" | "cluster-id"): string {
  const value = options.text(name);
  if (value === undefined) throw new Error(`kafka-storage: error: argument --${name} is required`);
  return value;
}

async function configOf(options: ToolOptions, services: Services): Promise<StorageConfig> {
  const source = requireFlag(options, "config");
  const entries = Array.from(await fileProperties(source, services), ([key, value]) => ({
    key,
    value,
    source,
  }));

  const logs = ["log.dirs", "log.dir"]
    .map((key) => listOf(entries, key))
    .find(({ length }) => length > 0);
  const configuredPaths = [
    ...listOf(entries, "metadata.log.dir"),
    ...(logs ?? [DEFAULT_DIRECTORY]),
  ].map((directory) => path.resolve(directory));

  const nodeId = Number(listOf(entries, "node.id")[0]);
  if (!Number.isInteger(nodeId)) throw new Error(`${source}: expected a number in node.id.`);
  return {
    directories: [...new Set(configuredPaths)].toSorted(),
    metadataDirectory: configuredPaths[0]!,
    nodeId,
    entries,
  };
}

function info({ directories }: StorageConfig, runtime: Runtime, io: Io): number {
  const printList = (
    lines: readonly string[],
    [singular, plural]: readonly [string, string],
  ): void => {
    if (lines.length > 0)
      printText(io, `Found ${lines.length === 1 ? singular : plural}:\n  ${lines.join("\n  ")}\n`);
  };
  const existingDirs = directories.filter(
    (directory) => runtime.disk.stat(directory) !== undefined,
  );
  const identities = directories.map((directory) => readIdentity(runtime, directory));
  const first = identities.find((identity) => identity !== undefined);

  const problems = directories.flatMap((directory, index) => {
    const identity = identities[index];
    if (!existingDirs.includes(directory)) return `${directory} does not exist`;
    if (identity === undefined) return `${directory} is not formatted.`;
    if (identity.clusterId !== first?.clusterId)
      return "Mismatched cluster IDs between storage directories.";
    return identity.nodeId === first.nodeId
      ? []
      : "Mismatched node IDs between storage directories.";
  });

  printList(existingDirs, ["log directory", "log directories"]);
  if (first !== undefined) {
    printText(
      io,
      `Found metadata: {cluster.id=${first.clusterId}, directory.id=${first.directoryId}, node.id=${first.nodeId}, version=1}\n`,
    );
  }
  printList(problems, ["problem", "problems"]);
  return problems.length === 0 ? 0 : 1;
}

async function format(
  options: ToolOptions,
  config: StorageConfig,
  runtime: Runtime,
  io: Io,
): Promise<void> {
  const { nodeId, entries } = config;
  const clusterId = requireFlag(options, "cluster-id");
  const quorum = initialVoters(options, entries, {
    voterId: nodeId,
    voterDirectoryId: randomUuid(runtime.random),
  });
  const features = featuresOf(options);
  const users = await Promise.all(options.all("add-scram").map((arg) => scramUserOf(arg, runtime)));
  const directories = config.directories.filter((directory) =>
    isUnformatted(directory, options, runtime),
  );
  if (directories.length === 0) return io.out("All of the log directories are already formatted.");

  io.out(bootstrapLine(features, users));
  const version = metadataVersionName(features[0]!.level);
  const common = { clusterId, nodeId, features, users, voterEndpoint: null };

  for (const directory of directories) {
    const hasMetadata = directory === config.metadataDirectory;
    const voters = hasMetadata ? quorum : [];
    const localVoter = voters.find(({ voterId }) => voterId === nodeId);
    const kind = `${voters.length > 0 ? "dynamic " : ""}${hasMetadata ? "metadata" : "data"}`;
    io.out(
      `Formatting ${kind}${localVoter === undefined ? "" : " voter"} directory ${directory} with metadata.version ${version}.`,
    );

    runtime.disk.makeFolder(directory);
    const directoryId = localVoter?.voterDirectoryId ?? randomUuid(runtime.random);
    await formatDirectory(runtime, { ...common, path: directory, directoryId, voters });
  }
}

/**
 * Returns whether a directory is unformatted. Throws if it is formatted, unless it belongs to this
 * cluster and --ignore-formatted is set.
 */
function isUnformatted(directory: string, options: ToolOptions, runtime: Runtime): boolean {
  const identity = readIdentity(runtime, directory);
  if (identity === undefined) return true;
  const clusterId = requireFlag(options, "cluster-id");
  if (identity.clusterId !== clusterId) {
    throw new Error(
      `Invalid cluster.id in: ${directory}/meta.properties. Expected ${clusterId}, but read ${identity.clusterId}`,
    );
  }
  if (options.has("ignore-formatted")) return false;
  throw new Error(
    `Log directory ${directory} is already formatted. Use --ignore-formatted to ignore this directory and format the others.`,
  );
}

function bootstrapLine(
  features: ReturnType<typeof featuresOf>,
  users: readonly ScramUpsertion[],
): string {
  const { level } = features[0]!;
  // Unlike Kafka, omit the salt and keys, which would allow offline password guessing.
  const records = [
    ...features.map(
      (feature) => `FeatureLevelRecord(name='${feature.name}', featureLevel=${feature.level})`,
    ),
    ...users.map(
      ({ name, mechanism, iterations }) =>
        `UserScramCredentialRecord(name='${name}', mechanism=${mechanism}, iterations=${iterations})`,
    ),
  ].map((record) => `ApiMessageAndVersion(${record} at version 0)`);
  return `Bootstrap metadata: BootstrapMetadata(records=[${records.join(", ")}], metadataVersionLevel=${level}, source=format command)`;
}
