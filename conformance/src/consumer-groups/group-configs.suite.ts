import assert from "node:assert/strict";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import { apacheKafka } from "@naru/harness/prerequisites";
import { until } from "@naru/harness/waiting";
import { WireConnection } from "@naru/harness/wire/connection";
import { groupCalls } from "@naru/harness/wire/group-calls";
import { bothTargets, type Suite } from "../runner/suite.ts";

const WAIT_MS = 20_000;
const session = "consumer.session.timeout.ms";
const heartbeat = "consumer.heartbeat.interval.ms";
const assignment = "consumer.assignment.interval.ms";

/** Invalid configuration changes, and the error message that kafka-configs prints for each. */
const invalidChanges: readonly (readonly [change: string, sentence: string])[] = [
  ["nonsense=1", "Unknown group config name: nonsense"],
  [`${session}=x`, `Invalid value x for configuration ${session}: Not a number of type INT`],
  [`${session}=0`, `Invalid value 0 for configuration ${session}: Value must be at least 1`],
  [
    `${session}=44999`,
    `${session} must be greater than or equal to group.consumer.min.session.timeout.ms`,
  ],
  [
    `${session}=60001`,
    `${session} must be less than or equal to group.consumer.max.session.timeout.ms`,
  ],
  [
    `${heartbeat}=4999`,
    `${heartbeat} must be greater than or equal to group.consumer.min.heartbeat.interval.ms`,
  ],
  [
    `${heartbeat}=15001`,
    `${heartbeat} must be less than or equal to group.consumer.max.heartbeat.interval.ms`,
  ],
  [
    `${assignment}=15001`,
    `${assignment} must be less than or equal to group.consumer.max.assignment.interval.ms`,
  ],
];

/** Sets, describes and deletes group configurations with kafka-configs. */
export const groupConfigs: Suite = {
  name: "group-configs",
  about: "kafka-configs --entity-type groups prints the same as against Kafka",
  targets: bothTargets,
  needs: [apacheKafka],
  async run({ target, check }) {
    await using broker = await target.start();
    using tools = new KafkaTools();
    const configs = async (...args: string[]): Promise<string> => {
      const { stdout, stderr } = await tools.run("kafka-configs", [
        "--bootstrap-server",
        broker.bootstrap,
        "--entity-type",
        "groups",
        ...args,
      ]);
      return `${stdout}${stderr}`;
    };
    const alter = (...args: string[]): Promise<string> =>
      configs("--alter", "--entity-name", "g", ...args);

    await check("--describe shows a group config with the broker default as synonym", async () => {
      const alterOutput = await alter("--add-config", `${session}=50000,${heartbeat}=6000`);
      assert.equal(alterOutput, "Completed updating config for group g.\n");
      assert.equal(
        await configs("--describe", "--entity-name", "g"),
        [
          "Dynamic configs for group g are:",
          `  ${heartbeat}=6000 sensitive=false synonyms={DYNAMIC_GROUP_CONFIG:${heartbeat}=6000, DEFAULT_CONFIG:group.${heartbeat}=5000}`,
          `  ${session}=50000 sensitive=false synonyms={DYNAMIC_GROUP_CONFIG:${session}=50000, DEFAULT_CONFIG:group.${session}=45000}`,
          "",
        ].join("\n"),
      );
    });
    await check("all 17 keys are described, including those of unsupported group types", () =>
      describesAll(configs),
    );
    await check("a group config applies only to the members of that group", async () => {
      using connection = await WireConnection.open(broker);
      assert.equal(await heartbeatIntervalMs(connection, "g"), 6_000);
      assert.equal(await heartbeatIntervalMs(connection, "other"), 5_000);
    });
    await check("a deleted key reverts to the broker's value", async () => {
      assert.equal(
        await alter("--delete-config", heartbeat),
        "Completed updating config for group g.\n",
      );
      assert.doesNotMatch(await configs("--describe", "--entity-name", "g"), /heartbeat/);
    });
    await check("a group that has a configuration is listed", async () => {
      assert.match(await configs("--describe"), /^Dynamic configs for group g are:$/m);
    });
    for (const [change, message] of invalidChanges) {
      await check(`${change} is rejected with Kafka's message`, async () => {
        const stdout = await alter("--add-config", change);
        assert.ok(stdout.includes(`InvalidConfigurationException: ${message}\n`), stdout);
      });
    }
  },
};

/** Joins the group, and returns the heartbeat interval in the response. */
async function heartbeatIntervalMs(connection: WireConnection, groupId: string): Promise<number> {
  const response = await until("the member joins", WAIT_MS, async () => {
    await connection.response(groupCalls.findCoordinator, 4, {
      keyType: 0,
      coordinatorKeys: [groupId],
    });
    const heartbeatResponse = await connection.response(groupCalls.heartbeat, 1, {
      groupId,
      memberId: "member",
      memberEpoch: 0,
      rebalanceTimeoutMs: 30_000,
      subscribedTopicNames: ["orders"],
      topicPartitions: [],
    });
    return heartbeatResponse.errorCode === 0 ? heartbeatResponse : undefined;
  });
  return response.heartbeatIntervalMs;
}

async function describesAll(configs: (...args: string[]) => Promise<string>): Promise<void> {
  const described = await configs("--describe", "--entity-name", "other", "--all");
  const lines = described.trimEnd().split("\n");
  assert.equal(lines[0], "All configs for group other are:");
  assert.equal(lines.length, 18);
  assert.ok(
    lines.includes(
      `  ${assignment}=1000 sensitive=false synonyms={DEFAULT_CONFIG:group.${assignment}=1000}`,
    ),
    described,
  );
  assert.ok(
    lines.includes(
      "  share.auto.offset.reset=latest sensitive=false synonyms={DEFAULT_CONFIG:share.auto.offset.reset=latest}",
    ),
    described,
  );
}
