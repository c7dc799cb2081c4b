import { ToolAdmin } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { isConfirmed } from "../is-confirmed.ts";
import { withCluster, type Services } from "../services.ts";
import type { DeleteOptions } from "./topic-options.ts";
import { unknownTopicText } from "./unknown-topic.ts";

const OFFSETS_DELETED =
  "Warning: all consumer groups have lost their committed offsets. A consumer that starts with " +
  "auto.offset.reset=latest skips its backlog. Run 'naru group reset-offsets' for each group first.";

/** Kafka's internal topics, and the state that each stores. */
const INTERNAL_TOPICS: ReadonlyMap<string, string> = new Map([
  ["__consumer_offsets", "the committed offsets of all consumer groups"],
  ["__transaction_state", "the state of all transactions"],
  ["__share_group_state", "the delivery state of all share groups"],
]);

/** Runs `topic delete`. Returns 0 if every topic was deleted, or is missing with --if-exists. */
export async function deleteTopics(
  options: DeleteOptions,
  services: Services,
  io: Io,
): Promise<number> {
  if (!(await mayDelete(options, io))) {
    io.err("Nothing was deleted.");
    return 1;
  }

  const outcomes = await withCluster(services, options, (cluster) =>
    new ToolAdmin(cluster).deleteTopics(options.names),
  );

  let exitCode = 0;
  for (const { name, error, message } of outcomes) {
    if (error === "NONE") {
      io.out(`Deleted topic ${name}.`);
      if (name === "__consumer_offsets") io.err(OFFSETS_DELETED);
    } else if (error === "UNKNOWN_TOPIC_OR_PARTITION") {
      if (options.ifExists) continue;
      io.err(unknownTopicText(name));
      exitCode = 1;
    } else {
      io.err(`topic ${name}: ${message ?? `the broker returned ${error}.`}`);
      exitCode = 1;
    }
  }

  return exitCode;
}

/** Asks for confirmation on a terminal if one of the topics is internal. */
async function mayDelete({ names, yes }: DeleteOptions, io: Io): Promise<boolean> {
  const internalNames = names.filter((name) => INTERNAL_TOPICS.has(name));
  if (yes || internalNames.length === 0 || !io.isInteractive) return true;

  for (const name of internalNames)
    io.err(`${name} is an internal topic, in which Kafka stores ${INTERNAL_TOPICS.get(name)}.`);
  return isConfirmed(`Permanently delete ${names.join(", ")}?`, io);
}
