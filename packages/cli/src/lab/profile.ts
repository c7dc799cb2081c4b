import { ConfigError } from "@naru/config";
import {
  cautionLines,
  combineGoals,
  goalLines,
  parseGoals,
  profileFile,
  readConfiguration,
  reviewLines,
  reviewSettings,
  topicChanges,
} from "@naru/lab/tools";
import { shellLine } from "../shell.ts";
import { printText, type Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import { checkExclusiveFlags } from "./flag-values.ts";
import { settingKeys } from "./user-settings.ts";
import type { ProfileOptions } from "./lab-options.ts";
import { requireTopic } from "./require-topic.ts";

/** Runs `lab profile`: prints the settings for the given goals, or reviews a configuration file. */
export async function profile(
  options: ProfileOptions,
  services: Services,
  io: Io,
): Promise<number> {
  checkExclusiveFlags({ format: options.format, topic: options.topic });
  if (/[./\\]/.test(options.goal)) await reviewFile(options, services, io);
  else for (const text of await profileForGoals(options, services, io)) printText(io, text);
  return 0;
}

async function profileForGoals(
  options: ProfileOptions,
  services: Services,
  io: Io,
): Promise<string[]> {
  const { format, topic, commandConfig, bootstrapServer = "localhost:9092" } = options;
  const order = parseGoals(options.goal);
  if (format === undefined && topic === undefined) return goalLines(order);

  const { settings, contradictions } = combineGoals(order);
  for (const line of contradictions) io.err(line);
  // JSON has no comments.
  if (format === "json") for (const line of cautionLines(settings)) io.err(line);
  if (topic === undefined) return [profileFile(settings, format!)];

  const flags = shellLine(
    [
      "--bootstrap-server",
      bootstrapServer,
      ...(commandConfig === undefined ? [] : ["--command-config", commandConfig]),
    ],
    "posix",
  );
  return withKafka(services, options, async (kafka) => {
    await requireTopic(kafka.admin(), topic, services.stop);
    return topicChanges(kafka.admin(), { topic, settings, flags, signal: services.stop });
  });
}

/** Prints the review of the readable settings, and then throws if there are others. */
async function reviewFile(
  { goal: file, format, topic }: ProfileOptions,
  services: Services,
  io: Io,
): Promise<void> {
  if (topic !== undefined || (format ?? "json") !== "json") {
    throw new Error(`found the file ${file}, expected a goal with --topic and with this --format.`);
  }

  const text = await services.readText(file);
  const configuration = readConfiguration({ name: file, text, env: process.env }, settingKeys);
  const review = reviewSettings(configuration);
  const lines =
    format === "json" ? [JSON.stringify(review, undefined, 2)] : reviewLines(file, review);
  for (const line of lines) printText(io, line);
  if (configuration.problems.length > 0) throw new ConfigError(configuration.problems);
}
