import type { Io } from "../../io.ts";
import { UsageError } from "../framework/parsed-flags.ts";
import { usageError } from "../framework/tool.ts";
import { flags, resetTargetFlags, type FlagName, type ToolOptions } from "./flags.ts";
import type { Flag } from "../framework/flag.ts";

const actions = [
  "list",
  "describe",
  "delete",
  "reset-offsets",
  "delete-offsets",
  "validate-regex",
] as const;
export type Action = (typeof actions)[number];

const EXECUTE_IS_MISSING =
  "WARN: No action will be performed as the --execute option is missing. In version 5.0, this command " +
  "will require either --dry-run or --execute to be specified. You should add the --dry-run option " +
  "explicitly if you are scripting this command and want to keep the current default behavior without prompting.";

/** Returns the requested action. Throws Kafka's message for conflicting flags. */
export function checkFlags(options: ToolOptions, io: Pick<Io, "err">): Action {
  checkFlagDependencies(options);
  if (!options.has("bootstrap-server") && !options.has("validate-regex")) {
    throw usageError('Missing required argument "[bootstrap-server]"');
  }

  const selected = actions.filter((action) => options.has(action));
  const hasGroups = options.has("group") || options.has("all-groups");
  if (options.has("describe")) checkDescribe(options, hasGroups);
  if (options.has("delete")) checkDelete(options, hasGroups);
  if (options.has("delete-offsets") && !(options.has("group") && options.has("topic"))) {
    throw usageError("Option [delete-offsets] takes the following options: [group], [topic]");
  }
  if (options.has("reset-offsets")) checkReset(options, { hasGroups }, io);
  checkConflicts(options);

  const [action] = selected;
  if (action !== undefined && selected.length === 1) return action;
  throw usageError(
    "Command must include exactly one action: --list, --describe, --delete, --reset-offsets, --delete-offsets, --validate-regex",
  );
}

/** Rejects a flag that needs another flag. */
export function checkFlagDependencies(options: ToolOptions): void {
  for (const [name, { onlyWith }] of Object.entries<Flag>(flags)) {
    const isAvailable = onlyWith?.some((other) => options.has(other as FlagName)) ?? true;
    if (isAvailable || !options.has(name as FlagName)) continue;
    const message = `Option(s) [${name}] are unavailable given other options on the command line`;
    throw new UsageError(message, { showsUsage: false });
  }
}

function checkDelete(options: ToolOptions, hasGroups: boolean): void {
  if (!hasGroups) throw missingOptionError("delete", "[group], [all-groups]");
  if (options.has("topic")) {
    throw usageError(
      "The consumer does not support topic-specific offset deletion from a consumer group.",
    );
  }
}

/** Checks the flags of --describe. */
export function checkDescribe(options: ToolOptions, hasGroups: boolean): void {
  if (!hasGroups) throw missingOptionError("describe", "[group], [all-groups]");
  const views = (["members", "offsets", "state"] as const).filter((view) => options.has(view));
  if (views.length > 1) {
    throw usageError(
      "Option [describe] takes at most one of these options: [members], [offsets], [state]",
    );
  }
  if (options.text("state") !== undefined) {
    throw usageError("Option [describe] does not take a value for [state]");
  }
}

function checkReset(
  options: ToolOptions,
  { hasGroups }: { readonly hasGroups: boolean },
  io: Pick<Io, "err">,
): void {
  if (options.has("dry-run") && options.has("execute")) {
    throw usageError("Option [reset-offsets] only accepts one of [execute] and [dry-run]");
  }
  if (!options.has("dry-run") && !options.has("execute")) io.err(EXECUTE_IS_MISSING);
  if (!hasGroups) throw missingOptionError("reset-offsets", "[all-groups], [group]");
  const [first, second] = CONFLICT_ORDER.filter((selector) => options.has(selector));
  if (first !== undefined && second !== undefined) throw conflictError(first, second);
}

const CONFLICT_ORDER: readonly (typeof resetTargetFlags)[number][] = [
  "to-offset",
  "to-datetime",
  "by-duration",
  "to-earliest",
  "to-latest",
  "to-current",
  "shift-by",
  "from-file",
];

/** Rejects group and topic flags for actions that apply to all groups or topics, or to none. */
export function checkConflicts(options: ToolOptions): void {
  if (options.has("group")) {
    for (const other of ["all-groups", "list"] as const) {
      if (options.has(other)) throw conflictError("group", other);
    }
  }
  if (!options.has("topic")) return;
  for (const other of ["list", "describe"] as const) {
    if (options.has(other)) throw conflictError("topic", other);
  }
}

/** Returns the error for an action that lacks one of its flags. */
export function missingOptionError(action: Action, options: string): UsageError {
  return usageError(`Option [${action}] takes one of these options: ${options}`);
}

/** Returns the error for two flags that exclude each other. */
export function conflictError(name: FlagName, other: FlagName): UsageError {
  return usageError(`Option "[${name}]" can't be used with option "[${other}]"`);
}
