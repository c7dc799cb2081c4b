import type { BrokerConfig } from "./broker-config.ts";
import { replicationFor, type Replication } from "./replication-defaults.ts";

type QuorumConfig = Pick<
  BrokerConfig,
  "controllerQuorumVoters" | "controllerQuorumBootstrapServers"
> & { readonly processRoles: readonly string[] };

/** Matches the keys that only the Apache Kafka controller of a combined node reads. */
export const KAFKA_CONTROLLER_KEY =
  /^(controller\.(performance|quorum\.(append|election|fetch|retry))\.|metadata\.max\.idle\.)/;

/** Reads the keys that describe the quorum, before the rest of the configuration is parsed. */
export function quorumConfigOf(valueOf: (key: string) => string | undefined): QuorumConfig {
  const listOf = (key: string, fallback = ""): string[] =>
    (valueOf(key) ?? fallback).match(/[^\s,]+/g) ?? [];
  return {
    processRoles: listOf("process.roles", "broker,controller"),
    controllerQuorumVoters: listOf("controller.quorum.voters"),
    controllerQuorumBootstrapServers: listOf("controller.quorum.bootstrap.servers"),
  };
}

/** Returns the `host:port` of each configured controller. The voter list takes precedence. */
export function controllerAddresses(config: QuorumConfig): readonly string[] {
  const voters = config.controllerQuorumVoters.map((voter) => voter.slice(voter.indexOf("@") + 1));
  return voters.length > 0 ? voters : config.controllerQuorumBootstrapServers;
}

/** Returns the `host:port` of a node in `controller.quorum.voters`. */
export function voterAddress(config: QuorumConfig, nodeId: number): string | undefined {
  const prefix = `${nodeId}@`;
  return config.controllerQuorumVoters
    .find((each) => each.startsWith(prefix))
    ?.slice(prefix.length);
}

/** Returns `metadata.log.dir` without a trailing slash, unless it is the data directory. */
export function separateMetadataPath({
  metadataLogDir,
  logDirs,
}: BrokerConfig): string | undefined {
  if (metadataLogDir === null || normalizePath(metadataLogDir) === normalizePath(logDirs[0] ?? ""))
    return undefined;
  return metadataLogDir.replace(/(?<=.)\/+$/, "");
}

/** Returns the reason why `metadata.log.dir` is invalid, if it is. */
export function metadataPathError(config: BrokerConfig): string | undefined {
  const [dataDir = ""] = config.logDirs;
  const path = separateMetadataPath(config);
  if (path === undefined) return undefined;

  if (!isCombinedNode(config)) {
    return (
      `metadata.log.dir: found ${path}, expected the data directory, ${dataDir}. Only a node with several voters ` +
      "supports a separate directory. Remove the setting, and move __cluster_metadata-0 into the data directory if it exists."
    );
  }

  const [outer, inner] = [normalizePath(path), normalizePath(dataDir)].toSorted();
  if (!inner!.startsWith(outer!)) return undefined;
  return `metadata.log.dir: found '${path}', expected a directory that neither contains nor is inside ${dataDir}.`;
}

function normalizePath(path: string): string {
  return `${path}/`.replaceAll(/\/(\.?\/)+/g, "/").replace(/^\.\//, "");
}

/** Returns whether the node is a broker and one of several voters, which Apache Kafka runs. */
export function isCombinedNode(config: QuorumConfig): boolean {
  const hasBothRoles = ["broker", "controller"].every((role) => config.processRoles.includes(role));
  return hasBothRoles && controllerAddresses(config).length > 1;
}

/** Returns the default replication of a cluster of combined nodes. */
export function defaultReplication(config: QuorumConfig): Replication {
  return replicationFor(controllerAddresses(config).length);
}
