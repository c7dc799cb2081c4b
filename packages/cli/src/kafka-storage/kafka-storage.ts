import path from "node:path";
import { metadataVersionName } from "@naru/broker";
import { formatFolder, readIdentity } from "@naru/broker/tools";
import type { ConfigEntry } from "@naru/config";
import { randomUuid } from "@naru/protocol";
import type { Runtime } from "@naru/runtime";
import type { Io } from "../io.ts";
import { fileProperties } from "../kafka-tool/client-properties.ts";
import { orFailure, runTool, withUsage } from "../kafka-tool/tool.ts";
import { listenersOf, listOf } from "../secure/secure-entries.ts";
import type { Services } from "../services.ts";
import { featuresOf, scramUserOf } from "./first-records.ts";
import { flags, shortFlags, type Given } from "./flags.ts";

const about = "usage: kafka-storage {info,format,random-uuid} ...";

/** What a server.properties says of a node's folder. */
interface StorageConfig {
  readonly path: string;
  readonly nodeId: number;
  readonly entries: readonly ConfigEntry[];
}

/** Apache Kafka's kafka-storage: formats a data folder, or says whose it is. */
export function kafkaStorage(
  words: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  const spelled = words.map((word) =>
    Object.hasOwn(shortFlags, word) ? `--${shortFlags[word]}` : word,
  );
  return runTool({ flags, about, aboutWithoutWords: about }, { words: spelled, io }, (given) =>
    orFailure(io, async () => {
      const { runtime } = services;
      if (words[0] === "info") return info(await configOf(given, services), runtime, io);
      if (words[0] === "format") await format(given, await configOf(given, services), runtime, io);
      else if (words[0] === "random-uuid") io.out(randomUuid(runtime.random));
      else throw withUsage(about);
      return 0;
    }),
  );
}

function required(given: Given, name: "config" | "cluster-id"): string {
  const value = given.text(name);
  if (value === undefined) throw new Error(`kafka-storage: error: argument --${name} is required`);
  return value;
}

async function configOf(given: Given, services: Services): Promise<StorageConfig> {
  const source = required(given, "config");
  const entries = Array.from(await fileProperties(source, services), ([key, value]) => ({
    key,
    value,
    source,
  }));
  const named = [...listOf(entries, "log.dirs"), ...listOf(entries, "metadata.log.dir")];
  const [folder, ...more] = new Set(named.length > 0 ? named : listOf(entries, "log.dir"));
  const nodeId = Number(listOf(entries, "node.id")[0]);
  if (folder === undefined || more.length > 0 || !Number.isInteger(nodeId)) {
    throw new Error(`${source}: expected node.id, and one folder in log.dirs.`);
  }
  return { path: path.resolve(folder), nodeId, entries };
}

function info({ path: folder }: StorageConfig, runtime: Runtime, io: Io): number {
  if (runtime.disk.stat(folder) === undefined) {
    io.out(`Found problem:\n  ${folder} does not exist\n`);
    return 1;
  }
  io.out(`Found log directory:\n  ${folder}\n`);
  const meta = readIdentity(runtime, folder);
  if (meta === undefined) {
    io.out(`Found problem:\n  ${folder} is not formatted.\n`);
    return 1;
  }
  io.out(
    `Found metadata: {cluster.id=${meta.clusterId}, directory.id=${meta.directoryId}, node.id=${meta.nodeId}, version=1}\n`,
  );
  return 0;
}

async function format(
  given: Given,
  config: StorageConfig,
  runtime: Runtime,
  io: Io,
): Promise<void> {
  const { path: folder, nodeId } = config;
  const clusterId = required(given, "cluster-id");
  const voterEndpoint = voterOf(given, config);
  const features = featuresOf(given);
  const users = await Promise.all(given.all("add-scram").map((word) => scramUserOf(word, runtime)));
  const present = readIdentity(runtime, folder);
  if (present !== undefined) {
    if (present.clusterId !== clusterId) {
      throw new Error(
        `Invalid cluster.id in: ${folder}/meta.properties. Expected ${clusterId}, but read ${present.clusterId}`,
      );
    }
    if (given.has("ignore-formatted"))
      return io.out("All of the log directories are already formatted.");
    throw new Error(
      `Log directory ${folder} is already formatted. Use --ignore-formatted to ignore this directory and format the others.`,
    );
  }
  const { level } = features[0]!;
  // Kafka prints salt and keys, too, from which a password can be guessed.
  const records = [
    ...features.map(
      (feature) => `FeatureLevelRecord(name='${feature.name}', featureLevel=${feature.level})`,
    ),
    ...users.map(
      ({ name, mechanism, iterations }) =>
        `UserScramCredentialRecord(name='${name}', mechanism=${mechanism}, iterations=${iterations})`,
    ),
  ].map((record) => `ApiMessageAndVersion(${record} at version 0)`);
  io.out(
    `Bootstrap metadata: BootstrapMetadata(records=[${records.join(", ")}], metadataVersionLevel=${level}, source=format command)`,
  );
  const kind = voterEndpoint === null ? "metadata" : "dynamic metadata voter";
  io.out(
    `Formatting ${kind} directory ${folder} with metadata.version ${metadataVersionName(level)}.`,
  );
  runtime.disk.makeFolder(folder);
  await formatFolder(runtime, {
    path: folder,
    clusterId,
    nodeId,
    directoryId: randomUuid(runtime.random),
    voterEndpoint,
    features,
    users,
  });
}

/** Where the only voter of --standalone listens; null when the folder names no voter. */
function voterOf(
  given: Given,
  { entries }: StorageConfig,
): { name: string; host: string; port: number } | null {
  const isStatic = listOf(entries, "controller.quorum.voters").length > 0;
  if (!given.has("standalone")) {
    const isController = listOf(entries, "process.roles").includes("controller");
    if (!isController || isStatic || given.has("no-initial-controllers")) return null;
    throw new Error(
      "Because controller.quorum.voters is not set on this controller, you must specify one of the following: " +
        "--standalone, --initial-controllers, or --no-initial-controllers.",
    );
  }
  const [name = "CONTROLLER"] = listOf(entries, "controller.listener.names");
  const listeners = ["advertised.listeners", "listeners"].flatMap((key) =>
    listenersOf(entries, key),
  );
  const own = listeners.find((listener) => listener.name === name.toUpperCase());
  if (own === undefined || isStatic)
    throw new Error("--standalone needs a controller listener, and no controller.quorum.voters.");
  return { ...own, host: own.host === "" ? "localhost" : own.host };
}
