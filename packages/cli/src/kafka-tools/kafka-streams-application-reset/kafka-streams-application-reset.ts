import type { Admin } from "@naru/client";
import {
  clusterBehind,
  planOffsetReset,
  type Cluster,
  type NewOffset,
  type ResetTarget,
} from "@naru/client/tools";
import type { Io } from "../../io.ts";
import { parseOffsets } from "../kafka-consumer-groups/offsets-csv.ts";
import { targetOf } from "../kafka-consumer-groups/reset-target.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";
import { clientConfigFile, orFailure, runTool, withUsage } from "../framework/tool.ts";
import { withKafka, type Services } from "../../services.ts";
import {
  ownersText,
  stoppedApplication,
  type StoppedApplication,
} from "../../streams/stopped-application.ts";
import { flags, targets, type ToolOptions } from "./flags.ts";

const description =
  "This tool resets a stopped application: it moves the offsets of its input topics, and " +
  "deletes its internal topics.";

interface Call {
  readonly options: ToolOptions;
  readonly groupId: string;
  readonly admin: Admin;
  readonly cluster: Cluster;
  readonly services: Services;
  readonly io: Io;
}

/** Apache Kafka's kafka-streams-application-reset. */
export function kafkaStreamsApplicationReset(
  args: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  return runTool(
    { flags, description, descriptionWithoutArguments: description },
    { args, io },
    (options) => {
      const [groupId] = options.all("application-id");
      if (groupId === undefined) throw withUsage("Missing required option(s) [application-id]");
      const [first, second] = targets.filter((name) => options.has(name));
      if (second !== undefined)
        throw withUsage(`Option "[${first}]" can't be used with option "[${second}]"`);

      const failures = { err: (line: string) => io.err(`ERROR: ${line}`) };
      return orFailure(failures, () =>
        withKafka(services, clusterOf(options), (kafka) =>
          reset({
            options,
            groupId,
            admin: kafka.admin(),
            cluster: clusterBehind(kafka),
            services,
            io,
          }),
        ),
      );
    },
  );
}

async function reset(call: Call): Promise<number> {
  const { options, groupId, admin, io } = call;
  const dryRun = options.has("dry-run");
  const inputs = listOf(options, "input");
  const intermediates = listOf(options, "intermediate");
  const topicNames = [...inputs, ...intermediates];
  const stopped = await stoppedApplication(admin, groupId, {
    force: options.has("force"),
    inputs: topicNames,
  });
  const { topics, ownersOf } = stopped;
  const internalTopics = topics.filter((topic) => ownersOf(topic).length > 0);
  const chosen = listOf(options, "internal");
  if (chosen.length === 0) rejectContested(stopped, groupId);
  if (!dryRun) await stopped.removeMembers();

  const foreign = chosen.find((topic) => !internalTopics.includes(topic));
  if (foreign !== undefined)
    throw new Error(
      `--internal-topics: ${foreign} is no internal topic of ${groupId}. --dry-run lists them.`,
    );
  if (dryRun)
    io.out(
      "----Dry run displays the actions which will be performed when running Streams Reset Tool----",
    );
  if (topicNames.length === 0) io.out("No input or intermediate topics specified. Skipping seek.");
  if (inputs.length > 0) io.out(`Reset-offsets for input topics [${inputs.join(", ")}]`);
  if (intermediates.length > 0)
    io.out(`Seek-to-end for intermediate topics [${intermediates.join(", ")}]`);
  await moveOffsets(call, topics);
  const [kind, toDelete] = chosen.length > 0 ? ["specified", chosen] : ["inferred", internalTopics];
  io.out(`Deleting ${kind} internal topics [${toDelete.join(", ")}]`);
  if (!dryRun) await admin.deleteTopics(toDelete);
  io.out("Done.");
  return Number(topicNames.some((topic) => !topics.includes(topic)));
}

/** Kafka's tool deletes every topic with the prefix, even if another group may own it. */
function rejectContested(stopped: StoppedApplication, groupId: string): void {
  const { topics, groupIds, ownersOf } = stopped;
  const contested = topics.filter((topic) =>
    ownersOf(topic).some((id) => id.length > groupId.length && groupIds.includes(id)),
  );
  if (contested.length === 0) return;

  throw new Error(
    "Nothing was changed, because these topic names also fit another group:\n" +
      `${ownersText(contested, stopped)}\n` +
      "List all topics to delete with --internal-topics, or use 'naru streams reset'.",
  );
}

async function moveOffsets(call: Call, existing: readonly string[]): Promise<void> {
  const { options, groupId, admin, io } = call;
  const found = (kind: "input" | "intermediate"): string[] => {
    const missing = listOf(options, kind).filter((topic) => !existing.includes(topic));
    if (missing.length > 0) io.out(`Following ${kind} topics are not found, skipping them`);
    for (const topic of missing) io.out(`Topic: ${topic}`);
    return listOf(options, kind).filter((topic) => existing.includes(topic));
  };

  const inputs = found("input");
  const intermediates = found("intermediate");
  if (inputs.length + intermediates.length === 0) return;
  if (inputs.length > 0)
    io.out(`Following input topics offsets will be reset to (for consumer group ${groupId})`);
  const offsets = await plan(call, inputs, await inputTarget(call));
  for (const { topic, partition, offset } of offsets)
    io.out(`Topic: ${topic} Partition: ${partition} Offset: ${offset}`);

  const ends = await plan(call, intermediates, { to: "latest" });
  if (ends.length > 0)
    io.out(
      `Following intermediate topics offsets will be reset to end (for consumer group ${groupId})`,
    );
  for (const { topic } of ends) io.out(`Topic: ${topic}`);

  if (!options.has("dry-run"))
    await admin.alterConsumerGroupOffsets(groupId, [...offsets, ...ends]);
  io.out("Done.");
}

async function plan(
  { groupId, admin, cluster, io }: Call,
  topics: readonly string[],
  target: ResetTarget,
): Promise<NewOffset[]> {
  if (topics.length === 0) return [];
  const partitions = (await admin.describeTopics(topics)).flatMap(
    ({ name: topic, partitions: all }) => all.map(({ partition }) => ({ topic, partition })),
  );
  const { offsets, notes } = await planOffsetReset(cluster, { groupId, partitions, target });
  for (const { text } of notes) io.out(text);
  return offsets.filter(({ topic }) => topics.includes(topic));
}

async function inputTarget({ options, groupId, services }: Call): Promise<ResetTarget> {
  const file = options.text("from-file");
  if (file === undefined)
    return (
      targetOf(options as ParsedFlags<string>, services.runtime.clock.nowMs()) ?? { to: "earliest" }
    );
  return {
    to: "offsets",
    offsets:
      parseOffsets({ name: file, text: await services.readText(file) }, [groupId]).get(groupId) ??
      [],
  };
}

function listOf(options: ToolOptions, kind: "input" | "intermediate" | "internal"): string[] {
  return options.all(`${kind}-topics`).flatMap((text) => text.split(","));
}

function clusterOf(options: ToolOptions): Parameters<typeof withKafka>[1] {
  return {
    bootstrapServer: options.text("bootstrap-server"),
    commandConfig: clientConfigFile(options.text("command-config") ?? options.text("config-file")),
  };
}
