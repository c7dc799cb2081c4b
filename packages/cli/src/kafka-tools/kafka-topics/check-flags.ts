import type { Io } from "../../io.ts";
import {
  flags,
  type Action,
  type FlagName,
  type TopicToolOptions,
  type TopicFlag,
} from "./flags.ts";
import { UsageError } from "../framework/parsed-flags.ts";
import { usageError } from "../framework/tool.ts";

const actions: readonly Action[] = ["create", "list", "describe", "alter", "delete"];
const partitionFilterFlags = [
  "under-replicated-partitions",
  "under-min-isr-partitions",
  "at-min-isr-partitions",
  "unavailable-partitions",
] as const satisfies readonly FlagName[];

/**
 * Returns the requested action, and prints warnings about the flags. Throws Kafka's message for
 * conflicting flags.
 */
export function checkFlags(options: TopicToolOptions, io: Pick<Io, "out" | "err">): Action {
  const selected = actions.filter((action) => options.has(action));
  const [action] = selected;
  if (action === undefined || selected.length > 1) {
    throw usageError(
      "Command must include exactly one action: --list, --describe, --create, --alter or --delete",
    );
  }

  if (options.has("delete-config")) {
    io.err(
      "delete-config option is no longer supported and deprecated since version 4.0. " +
        "The config will be fully removed in future releases.",
    );
  }

  checkRequired(options, action);
  if (isDescribedIfExists(options, action) && options.has("topic") && options.has("topic-id")) {
    io.out(
      "Only topic id will be used when both --topic and --topic-id are specified and topicId is not Uuid.ZERO_UUID",
    );
  }
  for (const [name, flag] of Object.entries<TopicFlag>(flags)) {
    if (flag.actions === undefined || flag.actions.includes(action)) continue;
    if (options.has(name as FlagName)) throw conflictError(name, action);
  }

  checkCombinations(options, action);
  return action;
}

function checkRequired(options: TopicToolOptions, action: Action): void {
  if (!options.has("bootstrap-server")) {
    throw new UsageError("--bootstrap-server must be specified", { showsUsage: false });
  }
  const hasTopic = options.has("topic");
  if (isDescribedIfExists(options, action) && !hasTopic && !options.has("topic-id")) {
    throw usageError("--topic or --topic-id is required to describe a topic");
  }
  if (action !== "list" && action !== "describe" && !hasTopic) throw missingFlagError("topic");
  if (action !== "alter") return;
  if (options.has("config")) {
    throw usageError(
      `Option combination "[[bootstrap-server], [config]]" can't be used with option "[alter]" ` +
        `(To alter topic configurations, the kafka-configs tool can be used.)`,
    );
  }
  if (!options.has("partitions")) throw missingFlagError("partitions");
}

function isDescribedIfExists(options: TopicToolOptions, action: Action): boolean {
  return action === "describe" && options.has("if-exists");
}

function checkCombinations(options: TopicToolOptions, action: Action): void {
  if (action === "create" && options.has("replica-assignment")) {
    for (const other of ["partitions", "replication-factor"] as const) {
      if (options.has(other)) throw conflictError("replica-assignment", other);
    }
  }
  if (!options.has("topics-with-overrides")) return;
  for (const filterFlag of partitionFilterFlags) {
    if (options.has(filterFlag)) throw conflictError(filterFlag, "topics-with-overrides");
  }
}

function missingFlagError(name: FlagName): UsageError {
  return usageError(`Missing required argument "[${name}]"`);
}

function conflictError(name: string, other: string): UsageError {
  return usageError(`Option "[${name}]" can't be used with option "[${other}]"`);
}
