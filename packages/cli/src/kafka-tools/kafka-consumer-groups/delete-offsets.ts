import {
  comparePartitions,
  type ToolAdmin,
  type PartitionOutcome,
  type TopicPartition,
} from "@naru/client/tools";
import { ProtocolError } from "@naru/protocol";
import type { Io } from "../../io.ts";
import { formatColumns } from "../framework/columns.ts";
import { javaException, javaMessage } from "../framework/java-exception.ts";
import type { ToolOptions } from "./flags.ts";
import { parseTopicArgument } from "./topic-argument.ts";

/** Runs --delete-offsets, and prints the outcome for each partition. */
export async function deleteOffsets(
  admin: ToolAdmin,
  options: ToolOptions,
  io: Io,
): Promise<number> {
  const groupId = options.text("group") ?? "";
  const { partitions, unknown } = await resolvePartitions(admin, options.all("topic"));

  let outcomes: PartitionOutcome[];
  try {
    outcomes = await admin.deleteGroupOffsets(groupId, partitions);
    const hasFailed = outcomes.some(({ error }) => error !== "NONE");
    if (hasFailed) {
      io.out("");
      io.out("Error: Encountered some partition-level error, see the follow-up details.");
    } else {
      io.out(`Request succeeded for deleting offsets from group ${groupId}.`);
    }
  } catch (error) {
    if (!(error instanceof ProtocolError) || error.code === "UNSUPPORTED_VERSION") throw error;
    // A group-level error applies to every partition.
    outcomes = partitions.map((partition) => ({ ...partition, error: error.code }));
    io.out("");
    io.out(`Error: ${javaMessage(error.code)}`);
  }

  const all = [...outcomes, ...unknown].toSorted(comparePartitions);
  const rows = all.map(({ topic, partition, error }) => [
    topic,
    partition < 0 ? "-" : String(partition),
    error === "NONE" ? "Successful" : `Error: ${javaException(error)}`,
  ]);
  const topicWidth = Math.max(15, ...rows.map(([topic = ""]) => topic.length));

  io.out("");
  const table = [["TOPIC", "PARTITION", "STATUS"], ...rows];
  for (const row of table)
    for (const line of formatColumns([row], [topicWidth, 10, 15])) io.out(line);
  return all.every(({ error }) => error === "NONE") ? 0 : 1;
}

interface ResolvedPartitions {
  readonly partitions: readonly TopicPartition[];
  /** Topics that do not exist, reported with partition -1 and not sent to the coordinator. */
  readonly unknown: readonly PartitionOutcome[];
}

async function resolvePartitions(
  admin: ToolAdmin,
  args: readonly string[],
): Promise<ResolvedPartitions> {
  const partitions: TopicPartition[] = [];
  const unknown: PartitionOutcome[] = [];
  for (const { topic, partitions: requested } of args.map(parseTopicArgument)) {
    const [view] = requested === null ? await admin.describeTopics([topic]) : [];
    if (view !== undefined && view.error !== "NONE") {
      unknown.push({ topic, partition: -1, error: view.error });
    }
    const indexes = requested ?? view?.partitions.map(({ index }) => index) ?? [];
    partitions.push(...indexes.map((partition) => ({ topic, partition })));
  }
  return { partitions: partitions.toSorted(comparePartitions), unknown };
}
