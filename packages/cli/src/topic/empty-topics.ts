import { emptyTopic } from "@naru/client/tools";
import { failureText } from "../failure.ts";
import type { Io } from "../io.ts";
import { isConfirmed } from "../is-confirmed.ts";
import { withKafka, type Services } from "../services.ts";
import { unknownTopicText } from "./unknown-topic.ts";
import type { EmptyOptions } from "./topic-options.ts";

/** Runs `topic empty`. Returns 0 if every topic was emptied. */
export async function emptyTopics(
  options: EmptyOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { names, yes } = options;
  if (!yes && !io.isInteractive) {
    io.err("--yes is required when there is no terminal to confirm in.");
    return 1;
  }
  if (!yes && !(await isConfirmed(`Permanently delete all records of ${names.join(", ")}?`, io))) {
    io.err("Nothing was deleted.");
    return 1;
  }

  return withKafka(services, options, async (kafka) => {
    let exitCode = 0;
    for (const name of names) {
      try {
        await emptyTopic(kafka.admin(), name);
        io.out(`Emptied topic ${name}.`);
      } catch (error) {
        const isMissing = (error as { code?: string }).code === "UNKNOWN_TOPIC_OR_PARTITION";
        io.err(isMissing ? unknownTopicText(name) : failureText(error));
        exitCode = 1;
      }
    }
    return exitCode;
  });
}
