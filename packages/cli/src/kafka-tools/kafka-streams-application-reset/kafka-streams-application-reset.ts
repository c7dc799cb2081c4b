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
import { clientConfigFile, reportFailures, runTool, usageError } from "../framework/tool.ts";
import { withKafka, type Services } from "../../services.ts";
import {
  describeStoppedApplication,
  inferInternalTopics,
  unknownApplicationText,
  type StoppedApplication,
} from "../../streams/stopped-application.ts";
import { flags, targets, type ToolOptions } from "./flags.ts";

const description =
  "This tool resets a stopped application: it moves the offsets of its input topics, and " +
  "deletes its internal topics.";

interface ResetContext {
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
      if (groupId === undefined) throw usageError("Missing required option(s) [application-id]");
      const [first, second] = targets.filter((name) => options.has(name));
      if (second !== undefined)
        throw usageError(`Option "[${first}]" can't be used with option "[${second}]"`);

      const errorIo = { err: (line: string) => io.err(`ERROR: ${line}`) };
      return reportFailures(errorIo, () =>
        withKafka(services, connectionOptionsOf(options), (kafka) =>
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

async function reset(context: ResetContext): Promise<number> {
  const { options, groupId, admin, io } = context;
  const dryRun = options.has("dry-run");
  const inputs = listOf(options, "input");
  const intermediates = listOf(options, "intermediate");
  const topicNames = [...inputs, ...intermediates];
  const application = await describeStoppedApplication(admin, groupId, {
    force: options.has("force"),
    inputs: topicNames,
  });
  const { topics, hasGroup } = application;
  const toDelete = topicsToDelete(application, context);
  if (!hasGroup && toDelete.length + topicNames.length === 0)
    throw new Error(unknownApplicationText(groupId));
  if (!dryRun) await application.removeMembers();

  if (dryRun)
    io.out(
      "----Dry run displays the actions which will be performed when running Streams Reset Tool----",
    );
  if (topicNames.length === 0) io.out("No input or intermediate topics specified. Skipping seek.");
  if (inputs.length > 0) io.out(`Reset-offsets for input topics [${inputs.join(", ")}]`);
  if (intermediates.length > 0)
    io.out(`Seek-to-end for intermediate topics [${intermediates.join(", ")}]`);
  await resetOffsets(context, topics);
  const kind = options.has("internal-topics") ? "specified" : "inferred";
  io.out(`Deleting ${kind} internal topics [${toDelete.join(", ")}]`);
  if (!dryRun) await admin.deleteTopics(toDelete);
  io.out("Done.");
  return Number(topicNames.some((topic) => !topics.includes(topic)));
}

/** Kafka's tool deletes every topic with the prefix, even if another application may own it. */
function topicsToDelete(
  application: StoppedApplication,
  { options, groupId }: ResetContext,
): string[] {
  const { topics, ownersOf } = application;
  const specified = listOf(options, "internal");
  if (specified.length === 0) {
    const advice = "List all topics to delete with --internal-topics, or use 'naru streams reset'.";
    return inferInternalTopics(topics, application, advice);
  }

  const notInternal = specified.find(
    (topic) => !topics.includes(topic) || ownersOf(topic).length === 0,
  );
  if (notInternal === undefined) return specified;
  throw new Error(
    `--internal-topics: ${notInternal} is no internal topic of ${groupId}. --dry-run lists them.`,
  );
}

async function resetOffsets(context: ResetContext, existing: readonly string[]): Promise<void> {
  const { options, groupId, admin, io } = context;
  const existingTopicsOf = (kind: "input" | "intermediate"): string[] => {
    const missing = listOf(options, kind).filter((topic) => !existing.includes(topic));
    if (missing.length > 0) io.out(`Following ${kind} topics are not found, skipping them`);
    for (const topic of missing) io.out(`Topic: ${topic}`);
    return listOf(options, kind).filter((topic) => existing.includes(topic));
  };

  const inputs = existingTopicsOf("input");
  const intermediates = existingTopicsOf("intermediate");
  if (inputs.length + intermediates.length === 0) return;
  if (inputs.length > 0)
    io.out(`Following input topics offsets will be reset to (for consumer group ${groupId})`);
  const offsets = await plan(context, inputs, await inputTarget(context));
  const omitted = inputs.find((name) => !offsets.some(({ topic }) => topic === name));
  if (omitted !== undefined)
    throw new Error(`--from-file has no offset for the input topic ${omitted}.`);
  for (const { topic, partition, offset } of offsets)
    io.out(`Topic: ${topic} Partition: ${partition} Offset: ${offset}`);

  const endOffsets = await plan(context, intermediates, { to: "latest" });
  if (endOffsets.length > 0)
    io.out(
      `Following intermediate topics offsets will be reset to end (for consumer group ${groupId})`,
    );
  for (const { topic } of endOffsets) io.out(`Topic: ${topic}`);

  if (!options.has("dry-run"))
    await admin.alterConsumerGroupOffsets(groupId, [...offsets, ...endOffsets]);
  io.out("Done.");
}

async function plan(
  { groupId, admin, cluster, io }: ResetContext,
  topics: readonly string[],
  target: ResetTarget,
): Promise<NewOffset[]> {
  if (topics.length === 0) return [];
  const partitions = (await admin.describeTopics(topics)).flatMap(
    ({ name: topic, partitions: all }) => all.map(({ partition }) => ({ topic, partition })),
  );
  // The state is deleted, so no record after the new offset stays completed.
  const request = { groupId, partitions, target, keepsCompleted: false };
  const { offsets, notes } = await planOffsetReset(cluster, request);
  for (const { text } of notes) io.out(text);
  return offsets.filter(({ topic }) => topics.includes(topic));
}

async function inputTarget({ options, groupId, services }: ResetContext): Promise<ResetTarget> {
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

function connectionOptionsOf(options: ToolOptions): Parameters<typeof withKafka>[1] {
  return {
    bootstrapServer: options.text("bootstrap-server"),
    commandConfig: clientConfigFile(options.text("command-config") ?? options.text("config-file")),
  };
}
