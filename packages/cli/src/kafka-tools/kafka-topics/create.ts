import type { ToolAdmin, NewTopic } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import { outcomeError } from "./outcome-error.ts";
import type { TopicToolOptions } from "./flags.ts";
import { replicaAssignment } from "./replica-assignment.ts";

/** Runs --create for one topic. */
export async function create(admin: ToolAdmin, options: TopicToolOptions, io: Io): Promise<void> {
  const topic = newTopic(options);
  const problem = problemOf(topic);
  const [outcome] = problem === undefined ? await admin.createTopics([topic]) : [];
  // Periods and underscores collide in metric names. Kafka's tool validates configs before warning.
  if (/[._]/.test(topic.name) && outcome?.error !== "INVALID_CONFIG") io.out(COLLISION_WARNING);
  if (problem !== undefined) throw new Error(problem);
  if (outcome?.error === "TOPIC_ALREADY_EXISTS" && options.has("if-not-exists")) return;
  if (outcome !== undefined && outcome.error !== "NONE") throw outcomeError(outcome);
  io.out(`Created topic ${topic.name}.`);
}

function problemOf({ numPartitions, replicationFactor }: NewTopic): string | undefined {
  if (numPartitions !== undefined && numPartitions < 1) {
    return "The partitions must be greater than 0";
  }
  if (replicationFactor !== undefined && (replicationFactor < 1 || replicationFactor > 32_767)) {
    return "The replication factor must be between 1 and 32767 inclusive";
  }
  return undefined;
}

function newTopic(options: TopicToolOptions): NewTopic {
  const name = options.text("topic") ?? "";
  const numPartitions = options.integer("partitions");
  const replicationFactor = options.integer("replication-factor");
  const assignment = options.text("replica-assignment");
  return {
    name,
    configs: configsOf(options),
    ...(numPartitions === undefined ? {} : { numPartitions }),
    ...(replicationFactor === undefined ? {} : { replicationFactor }),
    ...(assignment === undefined ? {} : { replicasAssignments: replicaAssignment(assignment) }),
  };
}

function configsOf(options: TopicToolOptions): Record<string, string> {
  const configs: Record<string, string> = {};
  for (const arg of options.all("config")) {
    const equals = arg.indexOf("=");
    if (equals < 0 || equals === arg.length - 1) {
      throw new Error(
        `requirement failed: Invalid topic config: all configs to be added must be in the format "key=val".`,
      );
    }
    configs[arg.slice(0, equals).trim()] = arg.slice(equals + 1).trim();
  }
  return configs;
}

const COLLISION_WARNING =
  "WARNING: Due to limitations in metric names, topics with a period ('.') or underscore ('_') could collide. " +
  "To avoid issues it is best to use either, but not both.";
