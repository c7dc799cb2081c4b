import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";
import { throttleOption } from "../move/throttle-option.ts";

const id = { name: "id", doc: "The broker's node id." } as const;

export const listDeclaration = {
  words: "broker list",
  summary: "List brokers with their racks, leaders, replicas, bytes and state.",
  arguments: [],
  options: [json, ...clusterOptions],
  examples: [{ line: "naru broker list", doc: "Those that are down, too." }],
} as const satisfies CommandDeclaration;

export const drainDeclaration = {
  words: "broker drain",
  summary: "Move every replica off a broker, leaders first.",
  details:
    "The broker may be down. After Ctrl-C the moves go on, and the same line shows them again.",
  arguments: [id],
  options: [throttleOption, ...clusterOptions],
  examples: [{ line: "naru broker drain 3", doc: "Afterwards broker 3 can be stopped for good." }],
} as const satisfies CommandDeclaration;

export const removeDeclaration = {
  words: "broker remove",
  summary: "Make the cluster forget a broker.",
  details: "Refused while the broker runs or has replicas.",
  arguments: [id],
  options: [...clusterOptions],
  examples: [{ line: "naru broker remove 3", doc: "After it was drained and stopped." }],
} as const satisfies CommandDeclaration;

export type ListOptions = OptionsOf<typeof listDeclaration>;
export type DrainOptions = OptionsOf<typeof drainDeclaration>;
export type RemoveOptions = OptionsOf<typeof removeDeclaration>;
