import { usageError } from "../framework/tool.ts";
import {
  checkFlagDependencies,
  checkConflicts,
  checkDescribe,
  conflictError,
  missingOptionError,
} from "../kafka-consumer-groups/check-flags.ts";
import type { ToolOptions } from "../kafka-consumer-groups/flags.ts";

const actions = ["list", "describe", "delete", "reset-offsets", "delete-offsets"] as const;
const resetTargetFlags = ["to-datetime", "to-earliest", "to-latest"] as const;

/** Returns the requested action. Throws Kafka's message for conflicting flags. */
export function checkFlags(options: ToolOptions): (typeof actions)[number] {
  checkFlagDependencies(options);
  if (!options.has("bootstrap-server"))
    throw usageError('Missing required argument "[bootstrap-server]"');
  const requested = actions.filter((action) => options.has(action));
  if (requested.length !== 1)
    throw usageError(`Command must include exactly one action: --${actions.join(", --")}.`);
  if (options.has("describe"))
    checkDescribe(options, options.has("group") || options.has("all-groups"));
  if (options.has("delete")) checkDelete(options);
  if (options.has("delete-offsets") && !(options.has("group") && options.has("topic")))
    throw usageError("Option [delete-offsets] takes the following options: [group], [topic]");
  if (options.has("reset-offsets")) checkReset(options);
  checkConflicts(options);
  return requested[0]!;
}

function checkDelete(options: ToolOptions): void {
  if (!options.has("group") && !options.has("all-groups"))
    throw usageError("Option [delete] takes the options [group] or [all-groups]");
  if (options.has("topic")) throw usageError("Option [delete] does not take the option: [topic]");
}

function checkReset(options: ToolOptions): void {
  if (options.has("dry-run") && options.has("execute"))
    throw usageError("Option [reset-offsets] only accepts one of [execute] and [dry-run]");
  if (!options.has("dry-run") && !options.has("execute"))
    throw usageError("Option [reset-offsets] takes the option: [execute] or [dry-run]");
  if (!options.has("group")) throw usageError("Option [reset-offsets] takes the option: [group]");
  if (!options.has("topic") && !options.has("all-topics"))
    throw missingOptionError("reset-offsets", "[all-topics], [topic]");
  const [first, second] = resetTargetFlags.filter((selector) => options.has(selector));
  if (first === undefined)
    throw missingOptionError("reset-offsets", `[${resetTargetFlags.join("], [")}]`);
  if (second !== undefined) throw conflictError(first, second);
}
