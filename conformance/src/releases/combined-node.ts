import * as path from "node:path";
import { kafkaHomeVariables, newerKafkaVersion } from "@naru/harness/apache-kafka/installation";
import type { StartOptions } from "./started-naru.ts";

/** The fixtures that need Java, and that the `released-combined-node` suite opens. */
export const COMBINED_FIXTURES = [
  "combined-node",
  "metadata-directory",
  "rebuilt-quorum",
  "emptied-replica",
] as const;

type NodeOptions = Required<Pick<StartOptions, "address" | "args" | "env">>;

/** The nodes that joined the quorum of `combined-node`, and were then unregistered. */
export const REMOVED_NODE_IDS = [2, 3];

/** The metadata log stores the voters' addresses, so they are fixed. No other suite uses them. */
const hostOf = (nodeId: number): string => `127.0.64.${nodeId}`;
const PORT = 6_092;

/** Returns the address of a node's controller. */
export const controllerOf = (nodeId: number): string => `${hostOf(nodeId)}:${PORT + 1}`;

export const VOTERS_FLAG = `--voters=${[1, ...REMOVED_NODE_IDS].map(controllerOf).join()}`;

/** Returns the options of one of three combined nodes. */
export function combinedNode(nodeId: number): NodeOptions {
  return {
    address: { host: hostOf(nodeId), port: PORT },
    args: [VOTERS_FLAG, `--host=${hostOf(nodeId)}`, "--insecure-listen"],
    env: kafkaHomeVariables(newerKafkaVersion),
  };
}

/** Returns the options of node 1 with a `metadata.log.dir` beside its data directory. */
export function withMetadataDirectory(directory: string): NodeOptions {
  const node = combinedNode(1);
  const setting = `--set=metadata.log.dir=${path.join(directory, "metadata")}`;
  return { ...node, args: [...node.args, setting] };
}
