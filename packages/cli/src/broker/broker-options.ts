import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";
import { throttleOption } from "../reassignment/throttle-option.ts";

const id = { name: "id", doc: "Node ID of the broker." } as const;

export const listDeclaration = {
  name: "broker list",
  summary: "List brokers with their rack, state, size, and leader and replica counts.",
  details:
    "For combined nodes, VOTER is the state of the node's controller: leader, follower, lagging " +
    "or offline. Voters that are out of sync are also reported on standard error.",
  arguments: [],
  options: [json, ...clusterOptions],
  examples: [{ line: "naru broker list", doc: "List all brokers, including offline ones." }],
} as const satisfies CommandDeclaration;

export const safeToStopDeclaration = {
  name: "broker safe-to-stop",
  summary: "Check that the cluster stays available without a node.",
  details:
    "Exits with 0 if a majority of the voters and min.insync.replicas of each of the node's " +
    "partitions would remain in sync. Exits with 1 otherwise, and if that cannot be determined.",
  arguments: [{ name: "id", doc: "Node ID of the broker, controller or combined node." }],
  options: [
    {
      name: "allow-unreplicated",
      kind: "switch",
      doc: "Accept that partitions with one replica are unavailable while the node is stopped.",
    },
    ...clusterOptions,
  ],
  examples: [{ line: "naru broker safe-to-stop 3", doc: "Check node 3 before restarting it." }],
} as const satisfies CommandDeclaration;

export const drainDeclaration = {
  name: "broker drain",
  summary: "Move all replicas off a broker, starting with leaders.",
  details:
    "The broker can be offline. Reassignments continue after Ctrl-C. Run the command again " +
    "to follow their progress.",
  arguments: [id],
  options: [throttleOption, ...clusterOptions],
  examples: [{ line: "naru broker drain 3", doc: "Prepare broker 3 for decommissioning." }],
} as const satisfies CommandDeclaration;

export const rebalanceDeclaration = {
  name: "broker rebalance",
  summary: "Spread replicas and leaders evenly over the running brokers.",
  details:
    "Balances racks first, then each topic, then the totals. Reassignments continue after " +
    "Ctrl-C. Run the command again to follow their progress.",
  arguments: [
    { name: "topics", doc: "Topics to rebalance. Default: all.", isRest: true, isOptional: true },
  ],
  options: [
    { name: "leaders-only", kind: "switch", doc: "Change only leaders, which copies no data." },
    { name: "dry-run", kind: "switch", doc: "Print the reassignments without starting them." },
    throttleOption,
    ...clusterOptions,
  ],
  examples: [
    { line: "naru broker rebalance", doc: "Give a new broker its share of the partitions." },
    { line: "naru broker rebalance orders --dry-run", doc: "Print the plan for one topic." },
  ],
} as const satisfies CommandDeclaration;

export const removeDeclaration = {
  name: "broker remove",
  summary: "Unregister a broker from the cluster.",
  details:
    "Also removes a combined node from the voters. Fails if the node is running or still has " +
    "replicas, or unless a majority of the other voters is in sync. If the node has just stopped, " +
    "waits up to 20 seconds for the controller to report it as down.",
  arguments: [id],
  options: [...clusterOptions],
  examples: [
    { line: "naru broker remove 3", doc: "Unregister broker 3 after draining and stopping it." },
  ],
} as const satisfies CommandDeclaration;

export type ListOptions = OptionsOf<typeof listDeclaration>;
export type SafeToStopOptions = OptionsOf<typeof safeToStopDeclaration>;
export type DrainOptions = OptionsOf<typeof drainDeclaration>;
export type RebalanceOptions = OptionsOf<typeof rebalanceDeclaration>;
export type RemoveOptions = OptionsOf<typeof removeDeclaration>;
