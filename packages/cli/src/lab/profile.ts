import {
  combineGoals,
  goalLines,
  parseGoals,
  profileFile,
  reviewLines,
  reviewSettings,
  topicChanges,
} from "@naru/lab/tools";
import { shellLine } from "../shell-word.ts";
import { printText, type Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import { atMostOne } from "./flag-values.ts";
import { settingsInFile } from "./given-settings.ts";
import type { ProfileOptions } from "./lab-options.ts";
import { requireTopic } from "./require-topic.ts";

/** Runs `lab profile`: prints the settings for the given goals, or reviews a configuration file. */
export async function profile(
  options: ProfileOptions,
  services: Services,
  io: Io,
): Promise<number> {
  atMostOne({ format: options.format, topic: options.topic });
  const linesOf = /[./\\]/.test(options.goal) ? ofFile : ofGoals;
  for (const text of await linesOf(options, services, io)) printText(io, text);
  return 0;
}

async function ofGoals(options: ProfileOptions, services: Services, io: Io): Promise<string[]> {
  const { format, topic, commandConfig, bootstrapServer = "localhost:9092" } = options;
  const order = parseGoals(options.goal);
  if (format === undefined && topic === undefined) return goalLines(order);
  const { settings, contradictions } = combineGoals(order);
  for (const line of contradictions) io.err(line);
  if (topic === undefined) return [profileFile(settings, format!)];
  const flags = shellLine([
    "--bootstrap-server",
    bootstrapServer,
    ...(commandConfig === undefined ? [] : ["--command-config", commandConfig]),
  ]);
  return withKafka(services, options, async (kafka) => {
    await requireTopic(kafka.admin(), topic, services.stop);
    return topicChanges(kafka.admin(), { topic, settings, flags, signal: services.stop });
  });
}

async function ofFile(
  { goal: file, format, topic }: ProfileOptions,
  services: Services,
  io: Io,
): Promise<string[]> {
  if (topic !== undefined || (format ?? "json") !== "json") {
    throw new Error(`found the file ${file}, expected a goal with --topic and with this --format.`);
  }
  const review = reviewSettings(await settingsInFile(file, services, io));
  return format === "json" ? [JSON.stringify(review, undefined, 2)] : reviewLines(file, review);
}
