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
export type RemoveOptions = OptionsOf<typeof removeDeclaration>;
