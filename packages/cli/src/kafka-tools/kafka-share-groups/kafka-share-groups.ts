import { ToolAdmin, ItemError, planOffsetReset, type Cluster } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import { connectCluster, type Services } from "../../services.ts";
import { UsageError } from "../framework/parsed-flags.ts";
import { javaException } from "../framework/java-exception.ts";
import { toolErrorText, runTool, readClientSettings } from "../framework/tool.ts";
import type { ToolOptions } from "../kafka-consumer-groups/flags.ts";
import { nothingToResetText, tableLines } from "../kafka-consumer-groups/reset-offsets.ts";
import { targetOf } from "../kafka-consumer-groups/reset-target.ts";
import { resolveTopicArguments } from "../kafka-consumer-groups/topic-argument.ts";
import { checkFlags } from "./check-flags.ts";
import { deleteGroups, deleteOffsets } from "./delete.ts";
import { describe, list } from "./describe.ts";
import { flags } from "./flags.ts";

const description = "Lists, describes, resets and deletes share groups.";
const tool = { flags, description, descriptionWithoutArguments: description };
const actions = { list, describe, delete: deleteGroups, "delete-offsets": deleteOffsets };

/**
 * Apache Kafka's kafka-share-groups, with the same flags and output. As in Kafka, a failure is
 * printed on standard output. Unlike in Kafka, it exits with 1.
 */
export function kafkaShareGroups(
  args: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  return runTool(tool, { args, io }, async (options) => {
    try {
      return await run(options, services, io);
    } catch (error) {
      if (error instanceof UsageError) throw error;
      const reason =
        error instanceof ItemError
          ? javaException(error.code, error.brokerMessage ?? undefined)
          : toolErrorText(error);

      io.out("");
      io.out(`Error: Executing share group command failed due to ${reason}`);
      return 1;
    }
  });
}

async function run(options: ToolOptions, services: Services, io: Io): Promise<number> {
  const action = checkFlags(options);
  const timeoutMs = options.integer("timeout");
  const cluster = await connectCluster(services, options.text("bootstrap-server")!, {
    ...(await readClientSettings(options.text("command-config"), { services, io })),
    ...(timeoutMs !== undefined && { requestTimeoutMs: timeoutMs }),
  });
  try {
    if (action === "reset-offsets") return await resetOffsets(cluster, options, io);
    return await actions[action](new ToolAdmin(cluster), options, io);
  } finally {
    cluster.close();
  }
}

async function resetOffsets(cluster: Cluster, options: ToolOptions, io: Io): Promise<number> {
  const admin = new ToolAdmin(cluster);
  const groupId = options.text("group")!;
  const group = await admin.findShareGroup(groupId);
  if (group !== undefined && group.groupState !== "Empty")
    throw new UsageError(`Share group '${groupId}' is not empty.`, { showsUsage: false });

  const partitions = options.has("topic")
    ? await resolveTopicArguments(admin, options.all("topic"))
    : await admin.listShareGroupOffsets(groupId);
  const target = targetOf(options, cluster.runtime.clock.nowMs())!;
  const { offsets, notes } = await planOffsetReset(cluster, {
    groupId,
    partitions,
    target,
    isShareGroup: true,
  });
  if (options.has("execute")) await admin.resetShareGroup(groupId, offsets);

  const warnings = notes.flatMap(({ text }) => ["", `Warn: ${text}`]);
  for (const line of [...warnings, "", ...tableLines([[groupId, offsets]])]) io.out(line);
  if (offsets.length > 0) return 0;

  // A group without offsets is probably misspelled.
  io.err(nothingToResetText(groupId));
  return 1;
}
