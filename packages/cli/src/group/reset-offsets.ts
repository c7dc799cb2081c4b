import {
  ToolAdmin,
  beyondEndError,
  NothingToShiftError,
  planOffsetReset,
  type Cluster,
  type PartitionOutcome,
  type PlannedReset,
  type ResetTarget,
  type TopicPartition,
} from "@naru/client/tools";
import type { Io } from "../io.ts";
import { nameOf } from "../name-of.ts";
import {
  resolveTopicArguments,
  parseTopicArgument,
} from "../kafka-tools/kafka-consumer-groups/topic-argument.ts";
import { withCluster, type Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import { unknownTopicText } from "../topic/unknown-topic.ts";
import { findGroup } from "./find-group.ts";
import type { ResetOptions } from "./group-options.ts";
import { parseDurationMs, parseTimeMs } from "./times.ts";

const columns: readonly Column<PlannedReset>[] = [
  { title: "TOPIC", cell: ({ topic }) => topic },
  { title: "PARTITION", isNumber: true, cell: ({ partition }) => partition },
  { title: "OLD-OFFSET", isNumber: true, cell: ({ oldOffset }) => oldOffset ?? "-" },
  { title: "NEW-OFFSET", isNumber: true, cell: ({ offset }) => offset },
];

/** Runs `group reset-offsets`. Returns 0 if all offsets were reset, or after a dry run. */
export async function resetOffsets(
  options: ResetOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const target = targetOf(options.to, services.runtime.clock.nowMs());
  const outcome =
    typeof target === "string"
      ? target
      : await withCluster(services, options, (cluster) =>
          reset(cluster, { options, target }, io),
        ).catch((error: unknown) => {
          if (!(error instanceof NothingToShiftError)) throw error;
          return `--to: found '${options.to}'. ${error.message}. Use earliest, latest or an offset.`;
        });
  if (typeof outcome === "string") {
    io.err(outcome);
    return 1;
  }

  const { offsets, failures = [] } = outcome;
  if (options.json) io.out(JSON.stringify(offsets, ["topic", "partition", "oldOffset", "offset"]));
  else if (offsets.length > 0) for (const line of table(columns, offsets)) io.out(line);
  for (const failure of failures)
    io.err(`${nameOf(failure)} was not reset: the broker returned ${failure.error}.`);
  return failures.length === 0 ? 0 : 1;
}

interface Outcome {
  /** The partitions that were reset, or that a dry run would reset. */
  readonly offsets: readonly PlannedReset[];
  readonly failures?: readonly PartitionOutcome[];
}

interface ResetContext {
  readonly options: ResetOptions;
  readonly target: ResetTarget;
}

/** Resets the offsets, unless this is a dry run. Returns an error message if nothing changed. */
async function reset(
  cluster: Cluster,
  { options, target }: ResetContext,
  io: Io,
): Promise<Outcome | string> {
  const admin = new ToolAdmin(cluster);
  const { name, topic: topics, dryRun } = options;
  const group = await findGroup(admin, name);
  if (group !== undefined && group.state !== "Empty") {
    return (
      `Cannot reset group ${name}: it has active members (state ${group.state}). Run 'naru ` +
      `group members ${name}' to list them, and stop them first.`
    );
  }

  const isShareGroup = group?.protocolType === "share";
  const partitions = await partitionsOf(admin, { name, isShareGroup }, topics);
  if (typeof partitions === "string") return partitions;

  const plan = await planOffsetReset(cluster, { groupId: name, partitions, target, isShareGroup });
  const beyondEnd = beyondEndError(target, plan);
  if (beyondEnd !== undefined)
    return `--to: ${beyondEnd} Write a time as 2026-11-22T08:00:00. To skip all records, use latest.`;

  const { offsets, notes } = plan;
  for (const { text } of notes) io.err(text);
  if (dryRun) return { offsets };

  if (isShareGroup) {
    await admin.resetShareGroup(name, offsets);
    return { offsets };
  }

  const outcomes = await admin.alterGroupOffsets(name, offsets);
  return {
    offsets: offsets.filter((_, index) => outcomes[index]!.error === "NONE"),
    failures: outcomes.filter(({ error }) => error !== "NONE"),
  };
}

async function partitionsOf(
  admin: ToolAdmin,
  { name, isShareGroup }: { readonly name: string; readonly isShareGroup: boolean },
  args: readonly string[],
): Promise<readonly TopicPartition[] | string> {
  if (args.length === 0) {
    const all = await (isShareGroup
      ? admin.listShareGroupOffsets(name)
      : admin.listGroupOffsets(name));
    return all.length > 0
      ? all
      : `Group ${name} has no committed offsets. Specify a topic with --topic.`;
  }

  const invalid = args.find((arg) => !/^[^:]+(?::\d+(?:,\d+)*)?$/.test(arg));
  if (invalid !== undefined) {
    return `--topic: found '${invalid}', expected a topic, or a topic with partitions such as orders:0,1.`;
  }

  const views = await admin.describeTopics(args.map((arg) => arg.replace(/:.*/, "")));
  const missing = views.find(({ error }) => error !== "NONE");
  if (missing !== undefined) return unknownTopicText(missing.name);

  for (const { topic, partitions } of args.map(parseTopicArgument)) {
    const existing = views.find(({ name: topicName }) => topicName === topic)?.partitions ?? [];
    const absent = partitions?.find((each) => !existing.some(({ index }) => index === each));
    if (absent === undefined) continue;
    return `--topic: partition ${topic}:${absent} does not exist. Run 'naru topic describe ${topic}' to list partitions.`;
  }
  return resolveTopicArguments(admin, args);
}

function targetOf(target: string | undefined, nowMs: number): ResetTarget | string {
  if (target === "earliest" || target === "latest" || target === "current") return { to: target };
  if (target === undefined) return "group reset-offsets: --to is required.";
  if (/^\d+$/.test(target)) return { to: "offset", offset: Number(target) };
  if (/^[+-]\d+$/.test(target)) return { to: "shift", by: Number(target) };
  const agoMs = parseDurationMs(target);
  const timestampMs = agoMs === undefined ? parseTimeMs(target) : nowMs - agoMs;
  if (timestampMs !== undefined) return { to: "time", timestampMs };
  return (
    `--to: found '${target}', expected earliest, latest, current, an offset, +N, -N, a time such as ` +
    "2026-11-22T08:00:00, or a duration such as PT30M."
  );
}
