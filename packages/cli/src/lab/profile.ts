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
import { serverOf, withKafka, type Services } from "../services.ts";
import { connectionArgs } from "./cluster-command.ts";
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
  const { format, topic, commandConfig } = options;
  const order = parseGoals(options.goal);
  if (format === undefined && topic === undefined) return goalLines(order);

  const { settings, contradictions } = combineGoals(order);
  for (const line of contradictions) io.err(line);
  // JSON has no comments.
  if (format === "json") for (const line of cautionLines(settings)) io.err(line);
  if (topic === undefined) return [profileFile(settings, format!)];

  return withKafka(services, options, async (kafka, clientSettings) => {
    await requireTopic(kafka.admin(), topic, options, services);

    // Kafka's tools require --bootstrap-server, even if --command-config has the address.
    const bootstrapServer = String(serverOf(options, clientSettings));
    const flags = shellLine(connectionArgs({ bootstrapServer, commandConfig }), "posix");
    const { commandName, stop: signal } = services;
    return topicChanges(kafka.admin(), { topic, settings, commandName, flags, signal });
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
