import assert from "node:assert/strict";
import fs from "node:fs";
import path from "node:path";
import { startBroker } from "@naru/broker";
import { readNodes } from "@naru/broker/tools";
import { nodeRuntime } from "@naru/runtime/node";
import { KafkaTools, type ToolName } from "@naru/harness/apache-kafka/tools";
import { repository } from "@naru/harness/brokers/naru";
import { run, type ProcessResult } from "@naru/harness/processes";
import { RawSession } from "@naru/harness/security/raw-session";
import type { SecuredBroker } from "@naru/harness/security/secured-broker";
import { newDirectory } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";
import type { Check } from "../runner/suite.ts";

/** Commands that run in order. The whole sequence leaves the broker's state unchanged. */
const lines: readonly (readonly [tool: ToolName, line: string])[] = [
  [
    "kafka-acls",
    "--add --allow-principal User:t --producer --idempotent --topic t --transactional-id t",
  ],
  ["kafka-acls", "--add --allow-principal User:t --consumer --topic t --group t"],
  [
    "kafka-acls",
    "--add --deny-principal User:t --deny-host 10.0.0.1 --operation DescribeConfigs --topic t --resource-pattern-type prefixed",
  ],
  ["kafka-acls", "--list --topic tt --resource-pattern-type match"],
  ["kafka-acls", "--remove --force --allow-principal User:t --producer --idempotent --topic t"],
  ["kafka-acls", "--list --principal User:t"],
  [
    "kafka-acls",
    "--remove --force --topic t --group t --transactional-id t --resource-pattern-type any",
  ],
  ["kafka-acls", "--list"],
  ["kafka-acls", "--add --deny-principal User:t --producer --topic t"],
  ["kafka-acls", "--add --allow-principal User:t --consumer --topic t"],
  ["kafka-acls", "--add --topic t"],
  ["kafka-configs", "--describe --user viewer"],
];

/** Compares the output of Kafka's tools and Naru's, against both brokers. */
export async function checkSameTools(
  check: Check,
  brokers: { naru: SecuredBroker; kafka: SecuredBroker },
  isLong: boolean,
): Promise<void> {
  using tools = new KafkaTools();
  const runKafkaTool: RunTool = (tool, args) => tools.run(tool, args);
  const collectOutputs = async (runTool: RunTool, secured: SecuredBroker): Promise<string[][]> => {
    const all = [];
    for (const [tool, line] of lines) {
      const { code, stdout, stderr } = await runTool(tool, [
        "--bootstrap-server",
        secured.broker.bootstrap,
        ...line.split(" "),
      ]);
      // Kafka's order of resources, entries and mechanisms changes with each Java process.
      all.push([
        line,
        ...(code === 0
          ? stdout
              .replaceAll(/^ \t/gm, "\t")
              .split(/\n|,? (?=SCRAM-)/)
              .toSorted()
          : stderr.split("\n", 1)),
      ]);
      await untilApplied(secured);
    }
    return all;
  };
  const expected = await collectOutputs(runKafkaTool, brokers.kafka);
  await check("kafka-acls and kafka-configs print the same against both brokers", async () =>
    assert.deepEqual(await collectOutputs(runKafkaTool, brokers.naru), expected),
  );
  await check("Naru's versions of those tools print the same", async () => {
    assert.deepEqual(await collectOutputs(runNaruTool, brokers.naru), expected);
    if (isLong) assert.deepEqual(await collectOutputs(runNaruTool, brokers.kafka), expected);
  });
  if (!isLong) return;
  await check("kafka-storage prints the same, except for a credential's keys", async () => {
    const withoutKeys = (await formatAndStart(runKafkaTool)).replace(
      /salt=.*?, iterations/,
      "iterations",
    );
    assert.equal(await formatAndStart(runNaruTool), withoutKeys);
  });
  await check("kafka-storage formats several directories, with initial controllers", async () =>
    assert.deepEqual(await quorumDirectories(runNaruTool), await quorumDirectories(runKafkaTool)),
  );
}

/**
 * Waits until the broker has applied earlier changes, by writing a marker quota and polling for it.
 * Apache Kafka responds before its broker applies a change.
 */
export async function untilApplied({ kafka }: SecuredBroker): Promise<void> {
  const rate = Date.now();
  await kafka
    .admin()
    .alterClientQuotas([{ entity: { user: "marker" }, quotas: { producer_byte_rate: rate } }]);
  await until("the change", 60_000, async () =>
    (await kafka.admin().describeClientQuotas()).find(
      ({ quotas }) => quotas["producer_byte_rate"] === rate,
    ),
  );
}

type RunTool = (tool: ToolName, args: readonly string[]) => Promise<ProcessResult>;

const runNaruTool: RunTool = (tool, args) => run(path.join(repository, "bin", `${tool}.sh`), args);

const FORMAT = "format -t MkU3OEVBNTcwNTJENDM2Qk";

/**
 * Formats a directory and returns the tool's output. Checks that its user can authenticate on Naru.
 */
async function formatAndStart(runTool: RunTool): Promise<string> {
  const directory = newDirectory("storage");
  const transcript = await runStorage(runTool, { directory, names: ["data"] }, [
    "info",
    FORMAT,
    `${FORMAT} -s -S SCRAM-SHA-256=[name=first,password=pw]`,
    "info",
    `${FORMAT} -s`,
    `${FORMAT} -s -g`,
  ]);
  await using broker = await startBroker({ dataDir: path.join(directory, "data"), security: {} });
  using session = await RawSession.open(nodeRuntime().network, broker.bootstrapServers);
  assert.equal((await session.scram("first", "pw")).outcome, "in");
  return transcript.replace(/directory\.id=[\w-]+/, "");
}

/** Formats two directories, and returns the tool's output and the voters that it wrote. */
async function quorumDirectories(runTool: RunTool): Promise<unknown> {
  const directory = newDirectory("storage");
  const voters = "1@localhost:9093:JEXY6aqzQY-32P5TStzaFg,2@other:9094:MvDxzVmcRsaTz33bUuRU6A";
  const transcript = await runStorage(runTool, { directory, names: ["a", "b"] }, [
    "info",
    `${FORMAT} -s -f own=1`,
    `${FORMAT} -r 4.1 -f kraft.version=1 -I ${voters}`,
    "info",
  ]);
  // Kafka formats the directories in hash order.
  return [
    transcript.split("\n").toSorted(),
    await readNodes(nodeRuntime(), path.join(directory, "a")),
  ];
}

async function runStorage(
  runTool: RunTool,
  { directory, names }: { directory: string; names: readonly string[] },
  commands: readonly string[],
): Promise<string> {
  const file = path.join(directory, "server.properties");
  const settings = [
    "process.roles=broker,controller",
    "node.id=1",
    "controller.listener.names=CONTROLLER",
    "listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093",
    "controller.quorum.bootstrap.servers=localhost:9093",
    `log.dirs=${names.map((name) => path.join(directory, name)).join()}`,
  ];
  fs.writeFileSync(file, settings.join("\n"));
  let transcript = "";
  for (const line of commands) {
    const args = [...line.split(" "), "-c", file];
    const { code, stdout, stderr } = await runTool("kafka-storage", args);
    transcript += `${line}: ${code}\n${stdout}${stderr}`;
  }
  return transcript.replaceAll(directory, "");
}
