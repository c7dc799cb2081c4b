import { newerKafkaVersion } from "@naru/harness/apache-kafka/installation";
import { kafkaHomeVariables } from "../cluster/cli-session.ts";
import type { StartOptions } from "./started-naru.ts";

/** The fixture that needs Java, and that the `released-combined-node` suite opens. */
export const COMBINED_FIXTURE = "combined-node";

/** The nodes that joined the fixture's quorum, and whose controllers were then unregistered. */
export const REMOVED_NODE_IDS = [2, 3];

/** The metadata log stores the voters' addresses, so they are fixed. No other suite uses them. */
const hostOf = (nodeId: number): string => `127.0.64.${nodeId}`;
const PORT = 6_092;

/** Returns the address of a node's controller. */
export const controllerOf = (nodeId: number): string => `${hostOf(nodeId)}:${PORT + 1}`;

/** Returns the options of one of three combined nodes. */
export function combinedNode(nodeId: number): Pick<StartOptions, "address" | "words" | "env"> {
  const voters = [1, ...REMOVED_NODE_IDS].map(controllerOf);
  return {
    address: { host: hostOf(nodeId), port: PORT },
    words: [`--voters=${voters.join()}`, `--host=${hostOf(nodeId)}`, "--insecure-listen"],
    env: kafkaHomeVariables(newerKafkaVersion),
  };
}
