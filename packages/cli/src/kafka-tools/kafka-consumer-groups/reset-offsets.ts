import {
  NothingToShiftError,
  planOffsetReset,
  type ToolAdmin,
  type Cluster,
  type NewOffset,
  type ResetPlan,
  type ResetRequest,
  type ResetTarget,
  type TopicPartition,
} from "@naru/client/tools";
import { isGroupNotFoundError } from "../../group/known-errors.ts";
import { logTime } from "../../group/times.ts";
import { printText, type Io } from "../../io.ts";
import { formatColumns } from "../framework/columns.ts";
import { javaException } from "../framework/java-exception.ts";
import { usageError } from "../framework/tool.ts";
import type { Services } from "../../services.ts";
import { resetTargetFlags, type ToolOptions } from "./flags.ts";
import { consumerGroups } from "./list.ts";
import { formatOffsets, parseOffsets, type GroupPlan } from "./offsets-csv.ts";
import { targetOf } from "./reset-target.ts";
import { resolveTopicArguments } from "./topic-argument.ts";

interface ResetContext {
  readonly cluster: Cluster;
  readonly options: ToolOptions;
  readonly services: Services;
}

type FileOffsets = ReturnType<typeof parseOffsets>;

interface GroupContext extends ResetContext {
  readonly groupId: string;
  /** The rows of --from-file, by group. */
  readonly fileOffsets: FileOffsets | undefined;
}

/** Runs --reset-offsets: prints a plan for each group, and applies it with --execute. */
export async function resetOffsets(
  admin: ToolAdmin,
  context: ResetContext,
  io: Io,
): Promise<number> {
  const { options, services } = context;
  const groupIds = options.has("all-groups")
    ? (await consumerGroups(admin)).map(({ groupId }) => groupId)
    : [...new Set(options.all("group"))];

  const file = options.text("from-file");
  const fileOffsets =
    file === undefined
      ? undefined
      : parseOffsets({ name: file, text: await services.readText(file) }, options.all("group"));

  const plans: GroupPlan[] = [];
  let exitCode = reportSkippedRows(fileOffsets, { groupIds, options }, io);
  for (const groupId of groupIds) {
    const state = await stateOf(admin, groupId);
    if (state === "Empty") {
      const offsets = await resetGroup(admin, { ...context, groupId, fileOffsets }, io);
      // A named group without offsets is probably misspelled.
      const isUnknown = offsets?.length === 0 && !options.has("all-groups");
      if (isUnknown) io.err(nothingToResetText(groupId));
      if (isUnknown || offsets === undefined) exitCode = 1;
      plans.push([groupId, offsets ?? []]);
      continue;
    }

    io.out("");
    io.out(
      `Error: Assignments can only be reset if the group '${groupId}' is inactive, ` +
        `but the current state is ${state}.`,
    );
    plans.push([groupId, []]);
    exitCode = 1;
  }

  await printPlans(plans, options, io);
  return exitCode;
}

async function printPlans(
  plans: readonly GroupPlan[],
  options: ToolOptions,
  io: Io,
): Promise<void> {
  if (!options.has("export")) {
    for (const line of ["", ...tableLines(plans)]) io.out(line);
    return;
  }

  const csv = formatOffsets(plans, { hasGroups: options.all("group").length !== 1 });
  // Write exact names to a file or pipe, but escape control characters on a terminal.
  if (io.isInteractive) printText(io, csv);
  else await io.write(Buffer.from(`${csv}\n`));
}

/** Names the groups of --from-file that are not reset. With --all-groups, that is a failure. */
function reportSkippedRows(
  fileOffsets: FileOffsets | undefined,
  { groupIds, options }: { readonly groupIds: readonly string[]; readonly options: ToolOptions },
  io: Io,
): number {
  const skipped = [...(fileOffsets?.keys() ?? [])].filter((id) => !groupIds.includes(id));
  if (skipped.length === 0) return 0;

  const isAll = options.has("all-groups");
  // Each named group then has Kafka's own error.
  if (!isAll && skipped.length === fileOffsets!.size) return 0;

  const reason = isAll
    ? "that do not exist (name them with --group)"
    : "that --group does not name";
  io.err(`--from-file: skipping the rows of groups ${reason}: ${skipped.join(", ")}`);
  return isAll ? 1 : 0;
}

/** Returns the message for a reset that selects no partition. */
export function nothingToResetText(groupId: string): string {
  return `Nothing was reset, because no partition is selected for group '${groupId}'. Check its name, or pass --topic.`;
}

/** Returns a group's state. A missing group can be reset like an empty one. */
async function stateOf(admin: ToolAdmin, groupId: string): Promise<string> {
  try {
    const [group] = await admin.describeGroups([groupId]);
    return group?.state ?? "Empty";
  } catch (error) {
    if (isGroupNotFoundError(error)) return "Empty";
    throw error;
  }
}

/** Returns the new offsets, or undefined if --from-file has no rows for the group. */
async function resetGroup(
  admin: ToolAdmin,
  context: GroupContext,
  io: Io,
): Promise<readonly NewOffset[] | undefined> {
  const { cluster, options, services, groupId } = context;
  const partitions = await partitionsOf(admin, groupId, options);
  const target = resolvedTarget(context);
  if (target === undefined) {
    io.out("");
    io.out(`Error: No reset plan for group ${groupId} found`);
    return undefined;
  }

  const { offsets, notes } = await planReset(cluster, { groupId, partitions, target });
  for (const { isWarning, text } of notes) {
    if (isWarning)
      io.err(
        `[${logTime(services.runtime.clock.nowMs())}] WARN ${text} (org.apache.kafka.tools.OffsetsUtils)`,
      );
    else for (const line of ["", `Warn: ${text}`]) io.out(line);
  }
  if (!options.has("execute")) return offsets;

  const outcomes = await admin.alterGroupOffsets(groupId, offsets);
  const failed = outcomes.find(({ error }) => error !== "NONE");
  if (failed !== undefined) throw new Error(javaException(failed.error));
  return offsets;
}

/** Kafka's tool treats a shift without a committed offset as a usage error. */
async function planReset(cluster: Cluster, request: ResetRequest): Promise<ResetPlan> {
  try {
    return await planOffsetReset(cluster, request);
  } catch (error) {
    if (error instanceof NothingToShiftError) throw usageError(error.message);
    throw error;
  }
}

async function partitionsOf(
  admin: ToolAdmin,
  groupId: string,
  options: ToolOptions,
): Promise<readonly TopicPartition[]> {
  if (options.has("all-topics")) return admin.listGroupOffsets(groupId);
  if (options.has("topic")) return resolveTopicArguments(admin, options.all("topic"));
  if (options.has("from-file")) return [];
  throw usageError("One of the reset scopes should be defined: --all-topics, --topic.");
}

/** Returns the reset target, or undefined if --from-file has no rows for the group. */
function resolvedTarget({
  options,
  services,
  groupId,
  fileOffsets,
}: GroupContext): ResetTarget | undefined {
  if (fileOffsets !== undefined) {
    const offsets = fileOffsets.get(groupId);
    return offsets === undefined ? undefined : { to: "offsets", offsets };
  }
  const target = targetOf(options, services.runtime.clock.nowMs());
  if (target !== undefined) return target;
  const names = resetTargetFlags.map((name) => `[${name}]`).join(", ");
  throw usageError(`Option '[reset-offsets]' requires one of the following scenarios: [${names}]`);
}

/** Formats the new offsets as a table. */
export function tableLines(plans: readonly GroupPlan[]): string[] {
  const rows = plans.flatMap(([groupId, offsets]) =>
    offsets.map(({ topic, partition, offset }) => [
      groupId,
      topic,
      String(partition),
      String(offset),
    ]),
  );
  const titles = ["GROUP", "TOPIC", "PARTITION", "NEW-OFFSET"];
  return formatColumns([titles, ...rows], [15, 15, 10, undefined]);
}
