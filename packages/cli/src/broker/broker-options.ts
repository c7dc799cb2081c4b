import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";
import { throttleOption } from "../reassignment/throttle-option.ts";

const id = { name: "id", doc: "Node ID of the broker." } as const;

export const listDeclaration = {
  words: "broker list",
  summary: "List brokers with their rack, state, size, and leader and replica counts.",
  arguments: [],
  options: [json, ...clusterOptions],
  examples: [{ line: "naru broker list", doc: "List all brokers, including offline ones." }],
} as const satisfies CommandDeclaration;

export const drainDeclaration = {
  words: "broker drain",
  summary: "Move all replicas off a broker, starting with leaders.",
  details:
    "The broker can be offline. Reassignments continue after Ctrl-C. Run the command again " +
    "to follow their progress.",
  arguments: [id],
  options: [throttleOption, ...clusterOptions],
  examples: [{ line: "naru broker drain 3", doc: "Prepare broker 3 for decommissioning." }],
} as const satisfies CommandDeclaration;

export const rebalanceDeclaration = {
  words: "broker rebalance",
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
  words: "broker remove",
  summary: "Unregister a broker from the cluster.",
  details: "Fails if the broker is running or still has replicas.",
  arguments: [id],
  options: [...clusterOptions],
  examples: [
    { line: "naru broker remove 3", doc: "Unregister broker 3 after draining and stopping it." },
  ],
} as const satisfies CommandDeclaration;

export type ListOptions = OptionsOf<typeof listDeclaration>;
export type DrainOptions = OptionsOf<typeof drainDeclaration>;
export type RebalanceOptions = OptionsOf<typeof rebalanceDeclaration>;
export type RemoveOptions = OptionsOf<typeof removeDeclaration>;
