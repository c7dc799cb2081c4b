import {
  comparePartitions,
  type ToolAdmin,
  type PartitionOutcome,
  type TopicPartition,
} from "@naru/client/tools";
import { ProtocolError } from "@naru/protocol";
import type { Io } from "../../io.ts";
import { columns } from "../framework/columns.ts";
import { javaException, javaMessage } from "../framework/java-exception.ts";
import type { Given } from "./flags.ts";
import { topicArgument } from "./topic-argument.ts";

/** Runs --delete-offsets, and prints the outcome for each partition. */
export async function deleteOffsets(admin: ToolAdmin, given: Given, io: Io): Promise<void> {
  const groupId = given.text("group") ?? "";
  const { partitions, unknown } = await placesOf(admin, given.all("topic"));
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
  for (const row of table) for (const line of columns([row], [topicWidth, 10, 15])) io.out(line);
}

interface Places {
  readonly partitions: readonly TopicPartition[];
  /** Topics that do not exist, reported with partition -1 and not sent to the coordinator. */
  readonly unknown: readonly PartitionOutcome[];
}

async function placesOf(admin: ToolAdmin, words: readonly string[]): Promise<Places> {
  const partitions: TopicPartition[] = [];
  const unknown: PartitionOutcome[] = [];
  for (const { topic, partitions: named } of words.map(topicArgument)) {
    const [view] = named === null ? await admin.describeTopics([topic]) : [];
    if (view !== undefined && view.error !== "NONE") {
      unknown.push({ topic, partition: -1, error: view.error });
    }
    const indexes = named ?? view?.partitions.map(({ index }) => index) ?? [];
    partitions.push(...indexes.map((partition) => ({ topic, partition })));
  }
  return { partitions: partitions.toSorted(comparePartitions), unknown };
}
