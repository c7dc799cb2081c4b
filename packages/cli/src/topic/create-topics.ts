import { ToolAdmin } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { withCluster, type Services } from "../services.ts";
import { parseKeyValues } from "./key-values.ts";
import type { CreateOptions } from "./topic-options.ts";

/** Runs `topic create`. Returns 0 if every topic was created, or exists with --if-not-exists. */
export async function createTopics(
  options: CreateOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const configs = parseKeyValues(options.config);
  if ("wrong" in configs) {
    io.err(`--config: found '${configs.wrong}', expected KEY=VALUE, such as retention.ms=60000.`);
    return 1;
  }

  const { partitions, replicationFactor } = options;
  const topics = options.names.map((name) => ({
    name,
    configs: configs.pairs,
    ...(partitions === undefined ? {} : { numPartitions: partitions }),
    ...(replicationFactor === undefined ? {} : { replicationFactor }),
  }));
  const outcomes = await withCluster(services, options, (cluster) =>
    new ToolAdmin(cluster).createTopics(topics),
  );

  let exitCode = 0;
  for (const { name, error, message } of outcomes) {
    if (error === "NONE") {
      io.out(`Created topic ${name}.`);
    } else if (error === "TOPIC_ALREADY_EXISTS" && options.ifNotExists) {
      io.out(`Topic ${name} already exists.`);
    } else {
      io.err(`topic ${name}: ${message ?? error}${hints[error] ?? ""}`);
      exitCode = 1;
    }
  }

  return exitCode;
}

const hints: Readonly<Partial<Record<string, string>>> = {
  TOPIC_ALREADY_EXISTS:
    " Run 'naru topic describe' to inspect it, or add --if-not-exists to ignore this error.",
  INVALID_REPLICATION_FACTOR: " A single-broker cluster supports only replication factor 1.",
};
