import type { Admin, ConfigResource, TopicDescription } from "@naru/client";
import { reachBrokers } from "../cluster/survey.ts";
import { settingText } from "./combine-goals.ts";
import type { GoalSetting } from "./goal-settings.ts";
import { propertyLines } from "./profile-file.ts";

export interface TopicGoal {
  readonly topic: string;
  readonly settings: readonly GoalSetting[];
  /** The command that runs Kafka's tools as subcommands, such as `npx naru`. Default: `naru`. */
  readonly commandName?: string;
  /** Connection flags for Kafka's command-line tools. */
  readonly flags: string;
  readonly signal: AbortSignal;
}

/** Returns a shell script that applies a goal to a topic. Does not modify the cluster. */
export async function topicChanges(admin: Admin, goal: TopicGoal): Promise<string[]> {
  const { topic, settings, flags, commandName = "naru" } = goal;
  const tool = (name: string): string => `${commandName} ${name} ${flags}`;
  const brokerIds = (await reachBrokers(admin, goal.signal)).map(({ nodeId }) => nodeId);
  const description = await admin.describeTopic(topic);

  const findDifferingSettings = async (
    type: ConfigResource["type"],
    names: string[],
  ): Promise<GoalSetting[]> => {
    const configs = await admin.describeConfigs(names.map((name) => ({ type, name })));
    return settings
      .filter(({ scope, key }) => scope === type && key !== "replication.factor")
      .filter(({ key, value }) =>
        configs.some(({ entries }) => entries.get(key)?.value !== String(value)),
      );
  };

  const replicationSetting = settings.find(
    ({ scope, key }) => scope === "topic" && key === "replication.factor",
  );
  const replicaCount = Number(replicationSetting?.value ?? 1);
  const configs = (await findDifferingSettings("topic", [topic])).filter(
    ({ when }) => when === undefined,
  );
  const commands = reassignmentCommands(description, {
    brokerIds,
    replicaCount,
    reassignTool: tool("kafka-reassign-partitions.sh"),
  });
  if (configs.length > 0) {
    const entity = `--entity-type topics --entity-name ${topic}`;
    commands.push(
      `${tool("kafka-configs.sh")} --alter ${entity} --add-config ${configs.map(settingText).join(",")}`,
    );
  }

  const lines =
    replicaCount > brokerIds.length
      ? [
          `# The goal needs ${replicaCount} brokers, and the cluster has ${brokerIds.length}. Add brokers, then rerun this command.`,
        ]
      : commands;

  return [
    ...(lines.length === 0 ? [`# The topic ${topic} needs no change.`] : lines),
    ...comments(
      "In server.properties of each broker",
      await findDifferingSettings("broker", brokerIds.map(String)),
    ),
    ...comments(
      "In its producers",
      settings.filter(({ scope }) => scope === "producer"),
    ),
    ...comments(
      "In its consumers",
      settings.filter(({ scope }) => scope === "consumer"),
    ),
  ];
}

function comments(title: string, settings: readonly GoalSetting[]): string[] {
  if (settings.length === 0) return [];
  return ["", `# ${title}:`, ...settings.flatMap(propertyLines).map((line) => `#   ${line}`)];
}

/** Returns commands that add replicas on the brokers with the fewest replicas of this topic. */
function reassignmentCommands(
  { name: topic, partitions: currentPartitions }: TopicDescription,
  target: {
    readonly brokerIds: readonly number[];
    readonly replicaCount: number;
    readonly reassignTool: string;
  },
): string[] {
  const { brokerIds, replicaCount, reassignTool } = target;
  const replicaCounts = new Map(
    brokerIds.map((id) => [
      id,
      currentPartitions.filter(({ replicas }) => replicas.includes(id)).length,
    ]),
  );

  const partitions = currentPartitions
    .filter(({ replicas }) => replicas.length < replicaCount)
    .map(({ partition, replicas }) => {
      const added = brokerIds
        .filter((id) => !replicas.includes(id))
        .sort((a, b) => replicaCounts.get(a)! - replicaCounts.get(b)!)
        .slice(0, replicaCount - replicas.length);
      for (const id of added) replicaCounts.set(id, replicaCounts.get(id)! + 1);
      return { topic, partition, replicas: [...replicas, ...added] };
    });
  if (partitions.length === 0) return [];

  const command = `${reassignTool} --reassignment-json-file ${topic}-replicas.json`;
  return [
    `echo '${JSON.stringify({ version: 1, partitions })}' > ${topic}-replicas.json`,
    `${command} --execute`,
    "# Repeat this command until all reassignments are complete, and then continue.",
    `${command} --verify`,
  ];
}
