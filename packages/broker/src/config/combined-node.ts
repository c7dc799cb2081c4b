import type { BrokerConfig } from "./broker-config.ts";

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

/** Returns whether the node is a broker and one of several voters, which Apache Kafka runs. */
export function isCombinedNode(config: QuorumConfig): boolean {
  const hasBothRoles = ["broker", "controller"].every((role) => config.processRoles.includes(role));
  return hasBothRoles && controllerAddresses(config).length > 1;
}

/** Returns the default replication of a cluster of combined nodes. */
export function defaultReplication(config: QuorumConfig): { factor: number; minIsr: number } {
  const factor = Math.min(3, controllerAddresses(config).length);
  return { factor, minIsr: factor - 1 };
}
