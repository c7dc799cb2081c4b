// The flags of Kafka 4.3's kafka-reassign-partitions.
import { commandConfig, helpAndVersion, type Flag } from "../framework/flag.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";
import { usageError } from "../framework/tool.ts";

export const flags = {
  "bootstrap-server": { value: "String: host:port", doc: "Comma-separated brokers to connect to." },
  "bootstrap-controller": {
    value: "String: host:port",
    onlyWith: ["cancel", "list"],
    doc: "A controller, in place of --bootstrap-server.",
  },
  generate: { doc: "Print a plan that spreads topics over brokers. Nothing is moved." },
  execute: { doc: "Start the reassignments in a plan." },
  verify: { doc: "Show a plan's progress, and remove the throttles when it is complete." },
  cancel: { doc: "Cancel the reassignments in a plan." },
  list: { doc: "List the reassignments in progress." },
  "reassignment-json-file": {
    value: "String: file",
    onlyWith: ["execute", "verify", "cancel"],
    doc:
      'The plan: {"partitions": [{"topic": "orders", "partition": 1, "replicas": [1, 2]}]}. ' +
      'An entry may have "log_dirs", with a path or "any" for each replica.',
  },
  "topics-to-move-json-file": {
    value: "String: file",
    onlyWith: ["generate"],
    doc: 'The topics to plan for: {"topics": [{"topic": "orders"}]}.',
  },
  "broker-list": {
    value: "String: ids",
    onlyWith: ["generate"],
    doc: "The brokers to plan with: 1,2,3.",
  },
  "disable-rack-aware": { onlyWith: ["generate"], doc: "Plan as if no broker had a rack." },
  additional: {
    onlyWith: ["execute"],
    doc: "Run while other reassignments are in progress, or change their throttle.",
  },
  throttle: {
    value: "Long: bytes",
    onlyWith: ["execute"],
    doc: "Throttle between brokers, in bytes per second.",
  },
  "replica-alter-log-dirs-throttle": {
    value: "Long: bytes",
    onlyWith: ["execute"],
    doc: "Throttle between a broker's log directories, in bytes per second.",
  },
  timeout: {
    value: "Long: ms",
    onlyWith: ["execute", "cancel"],
    doc: "Maximum wait for log directory moves to start. Default: 10000.",
  },
  "disallow-replication-factor-change": {
    onlyWith: ["execute"],
    doc: "Reject reassignments that change the replication factor.",
  },
  "preserve-throttles": { onlyWith: ["verify", "cancel"], doc: "Leave the throttles as they are." },
  "command-config": commandConfig,
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

export type ToolOptions = ParsedFlags<keyof typeof flags>;

/** The modes of the tool, with the flags that each needs. */
const requiredFlags = {
  generate: ["topics-to-move-json-file", "broker-list"],
  execute: ["reassignment-json-file"],
  verify: ["reassignment-json-file"],
  cancel: ["reassignment-json-file"],
  list: [],
} as const;
type Action = keyof typeof requiredFlags;

/** Returns the action that the flags select. Throws Kafka's message for invalid flags. */
export function actionOf(options: ToolOptions): Action {
  const actions = Object.keys(requiredFlags) as Action[];
  const [action, ...rest] = actions.filter((name) => options.has(name));
  if (action === undefined || rest.length > 0) {
    throw usageError(
      `Command must include exactly one action: ${actions.map((name) => `--${name}`).join(", ")}`,
    );
  }

  if (options.has("bootstrap-server") === options.has("bootstrap-controller")) {
    throw usageError(
      options.has("bootstrap-server")
        ? "Please don't specify both --bootstrap-server and --bootstrap-controller"
        : "Please specify either --bootstrap-server or --bootstrap-controller",
    );
  }

  const missing = requiredFlags[action].find((name) => !options.has(name));
  if (missing !== undefined) throw usageError(`Missing required argument "[${missing}]"`);

  const table: Readonly<Record<string, Flag>> = flags;
  const invalidFlag = options.order.find(
    (name) => table[name]?.onlyWith?.includes(action) === false,
  );
  if (invalidFlag === undefined) return action;
  throw usageError(`Option "[${invalidFlag}]" can't be used with action "[${action}]"`);
}
