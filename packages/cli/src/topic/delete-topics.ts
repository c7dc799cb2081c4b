import { ToolAdmin } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { withCluster, type Services } from "../services.ts";
import { confirmIfInternal } from "./confirm-internal.ts";
import type { DeleteOptions } from "./topic-options.ts";
import { unknownTopicText } from "./unknown-topic.ts";

const OFFSETS_DELETED =
  "Warning: all consumer groups have lost their committed offsets. A consumer that starts with " +
  "auto.offset.reset=latest skips its backlog. Run 'naru group reset-offsets' for each group first.";

/** Runs `topic delete`. Returns 0 if every topic was deleted, or is missing with --if-exists. */
export async function deleteTopics(
  options: DeleteOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const question = `Permanently delete ${options.names.join(", ")}?`;
  if (!(await confirmIfInternal(options, question, io))) {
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
