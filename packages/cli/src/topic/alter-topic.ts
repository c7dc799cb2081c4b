import { ToolAdmin, type Outcome } from "@naru/client/tools";
import { ProtocolError } from "@naru/protocol";
import type { Io } from "../io.ts";
import { withCluster, withKafka, type Services } from "../services.ts";
import { alterReplicationFactor } from "./alter-replication-factor.ts";
import { confirmIfInternal } from "./confirm-internal.ts";
import { parseKeyValues } from "./key-values.ts";
import { unknownTopicText } from "./unknown-topic.ts";
import type { AlterOptions } from "./topic-options.ts";

const COMPACTION_NOTE =
  "Warning: compaction also applies to existing records, and deletes all records without a key.";

/** Runs `topic alter`. Returns 0 if all requested changes were applied. */
export async function alterTopic(
  options: AlterOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { replicationFactor: count, throttle } = options;
  const problem = flagProblem(options);
  if (problem !== undefined) {
    io.err(problem);
    return 1;
  }
  const exitCode = altersInPlace(options) ? await alterInPlace(options, services, io) : 0;
  if (exitCode !== 0 || count === undefined) return exitCode;
  const name = options.all ? undefined : options.name;
  return withKafka(services, options, (kafka) =>
    alterReplicationFactor({ admin: kafka.admin(), services, io, throttle }, { name, count }),
  );
}

function altersInPlace({ partitions, config, deleteConfig }: AlterOptions): boolean {
  return partitions !== undefined || config.length + deleteConfig.length > 0;
}

function flagProblem(options: AlterOptions): string | undefined {
  const { name, all, replicationFactor: count, throttle } = options;
  if (all === Boolean(name)) return "topic alter: expected either the name of a topic or --all.";
  if (all && altersInPlace(options)) return "--all can only be used with --replication-factor.";
  if (count !== undefined) {
    return count < 1 ? `--replication-factor: found ${count}, expected at least 1.` : undefined;
  }
  if (throttle !== undefined) return "--throttle requires --replication-factor.";
  if (altersInPlace(options)) return undefined;
  return "topic alter: nothing to alter. Specify --partitions, --replication-factor, --config or --delete-config.";
}

/** Applies the changes that need no reassignment: configuration and partition count. */
async function alterInPlace(options: AlterOptions, services: Services, io: Io): Promise<number> {
  const { name, partitions, deleteConfig, yes } = options;
  const configs = parseKeyValues(options.config);
  if ("wrong" in configs) {
    io.err(`--config: found '${configs.wrong}', expected KEY=VALUE, such as retention.ms=60000.`);
    return 1;
  }

  // An internal topic must stay compacted, and its keys must stay in their partitions.
  const policy = configs.pairs["cleanup.policy"] ?? "compact";
  const isDestructive =
    partitions !== undefined || policy !== "compact" || deleteConfig.includes("cleanup.policy");
  const question = `This change can make the contents of ${name} unusable or delete them. Apply it?`;
  if (isDestructive && !(await confirmIfInternal({ names: [name], yes }, question, io))) {
    io.err("Nothing was changed.");
    return 1;
  }

  const hasChanges = Object.keys(configs.pairs).length + deleteConfig.length > 0;
  try {
    await withCluster(services, options, async (cluster) => {
      const admin = new ToolAdmin(cluster);
      if (hasChanges) {
        const changes = { set: configs.pairs, delete: deleteConfig };
        throwIfFailed(await admin.alterConfigs({ type: "topic", name, ...changes }));
        io.out(`Configured topic ${name}.`);
        if (configs.pairs["cleanup.policy"]?.includes("compact")) io.err(COMPACTION_NOTE);
      }

      if (partitions !== undefined) {
        const [outcome] = await admin.createPartitions([{ name, totalCount: partitions }]);
        throwIfFailed(outcome!);
        io.out(`Topic ${name} has ${partitions} partitions.`);
      }
    });
    return 0;
  } catch (error) {
    const isUnknown =
      error instanceof Error && "code" in error && error.code === "UNKNOWN_TOPIC_OR_PARTITION";
    if (!isUnknown) throw error;
    io.err(unknownTopicText(name));
    return 1;
  }
}

/** Throws if the outcome is an error, with the broker's message if there is one. */
function throwIfFailed({ name, error, message }: Outcome): void {
  if (error === "NONE") return;
  throw new ProtocolError(error, message ?? `topic ${name}: the broker returned ${error}.`);
}
