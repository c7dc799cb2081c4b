import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import type { ToolName } from "@naru/harness/apache-kafka/tools";
import {
  eventually,
  type MixedNodes,
  createTopicAndWait,
  untilMetadataArrived,
} from "@naru/harness/brokers/mixed-nodes";
import type { ProcessResult } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import { sortLines, withoutNumbers } from "../kafka-tools/output/normalize-output.ts";

export type RunTool = (tool: ToolName, args: readonly string[]) => Promise<ProcessResult>;
type Step = readonly [tool: ToolName, line: string, plain?: (text: string) => string];

const TOPIC = "moved";
const REASSIGN = "kafka-reassign-partitions";
const planFlag = (name: string): string => `--reassignment-json-file ${name}.json`;

/** After --execute, --cancel or --alter, the next step waits for the metadata to propagate. */
const throttledSteps: readonly Step[] = [
  [REASSIGN, "--generate --topics-to-move-json-file topics.json --broker-list 3"],
  [REASSIGN, "--generate --topics-to-move-json-file topics.json --broker-list 3,3"],
  ...["nobody", "twice", "beyond", "empty"].map((name): Step => [
    REASSIGN,
    `--execute ${planFlag(name)}`,
  ]),
  [REASSIGN, `--execute ${planFlag("wider")} --disallow-replication-factor-change`],
  [REASSIGN, `--execute ${planFlag("away")} --throttle 1 --replica-alter-log-dirs-throttle 9`],
  [REASSIGN, `--execute ${planFlag("away")}`],
  [REASSIGN, "--list"],
  [REASSIGN, "--list --throttle 1"],
  [REASSIGN, `--verify ${planFlag("away")}`],
  ["kafka-configs", `--describe --topic ${TOPIC}`, sortLines],
  [REASSIGN, `--cancel ${planFlag("away")}`],
  [REASSIGN, `--verify ${planFlag("away")} --preserve-throttles`],
  [REASSIGN, `--execute ${planFlag("wider")}`],
];

const stepsAfterMove: readonly Step[] = [
  [REASSIGN, `--verify ${planFlag("wider")}`],
  ["kafka-leader-election", `--election-type preferred --topic ${TOPIC} --partition 0`],
  ["kafka-leader-election", `--election-type unclean --topic ${TOPIC} --partition 0`],
  ["kafka-leader-election", "--election-type preferred --topic nowhere --partition 0"],
  ["kafka-log-dirs", `--describe --topic-list ${TOPIC}`],
  ["kafka-log-dirs", "--describe --broker-list 9"],
  [
    "kafka-metadata-quorum",
    "describe --replication",
    (text) => sortLines(withoutNumbers(text).replaceAll(/[ \t]+/g, " ")),
  ],
  ["kafka-metadata-quorum", "describe --status", withoutNumbers],
  ["kafka-metadata-quorum", "remove-controller -i 7 -d AAAAAAAAAAAAAAAAAAABAQ"],
  ["kafka-features", "describe", finalizedLevels],
  ["kafka-features", "downgrade --feature transaction.version=1 --dry-run"],
  [
    "kafka-configs",
    "--alter --broker 3 --add-config cordoned.log.dirs=/nowhere",
    (text) => text.split("\n")[0]!,
  ],
  ["kafka-configs", "--alter --client-metrics basic --add-config interval.ms=9000,metrics=[a,b]"],
  ["kafka-configs", "--describe --client-metrics basic --all", sortLines],
  ["kafka-configs", "--alter --client-metrics basic --delete-config interval.ms,metrics"],
  ["kafka-cluster", "unregister --id 7"],
];

/**
 * Reassigns a partition from broker 1 to broker 3 with the admin tools, and returns their output.
 */
export async function operatorSession(nodes: MixedNodes, run: RunTool): Promise<string[]> {
  const directory = writePlans(nodes);
  const printed: string[] = [];
  const runStep = async ([tool, line, normalize = (text) => text]: Step): Promise<void> => {
    const args = line
      .split(" ")
      .map((arg) => (arg.endsWith(".json") ? path.join(directory, arg) : arg));
    const server = ["--bootstrap-server", nodes.address(1)];
    const { code, stdout, stderr } = await run(
      tool,
      tool === "kafka-cluster" ? [...args, ...server] : [...server, ...args],
    );
    const withoutTrace = stdout.replace(/^(Error: .*\n)[^]*/m, "$1");
    printed.push(`${tool} ${line}: ${code}\n${normalize(withoutTrace)}${stderr.split("\n")[0]}`);
    if (code === 0 && /--execute|--cancel|--alter/.test(line)) await untilMetadataArrived(nodes);
  };
  await createTopicAndWait(nodes, TOPIC, [[1]]);
  // Apache Kafka lets one megabyte through every eleven seconds, however low the throttle is.
  const producer = nodes.kafka.producer();
  for (let batch = 0; batch < 20; batch += 1)
    await producer.send({ topic: TOPIC, value: "x".repeat(900_000) });
  for (const step of throttledSteps) await runStep(step);
  await eventually("the end of the move", async () =>
    assert.deepEqual(await nodes.admin.listPartitionReassignments(), []),
  );
  await untilMetadataArrived(nodes);
  for (const step of stepsAfterMove) await runStep(step);
  await nodes.admin.deleteTopics([TOPIC]);
  await untilMetadataArrived(nodes);
  return printed;
}

function writePlans(nodes: MixedNodes): string {
  const planFor = (replicas: readonly number[], overrides = {}): object => ({
    partitions: [{ topic: TOPIC, partition: 0, replicas, ...overrides }],
  });
  const files = {
    topics: { topics: [{ topic: TOPIC }] },
    away: planFor([3]),
    wider: planFor([3, 1], { log_dirs: [nodes.dataDir(3), "any"] }),
    nobody: planFor([9]),
    twice: planFor([1, 1]),
    beyond: planFor([1], { partition: 5 }),
    empty: {},
  };
  const directory = newDirectory("plans");
  for (const [name, data] of Object.entries(files))
    fs.writeFileSync(path.join(directory, `${name}.json`), JSON.stringify(data));
  return directory;
}

/** Extracts the nonzero finalized levels, because the supported ranges differ by implementation. */
function finalizedLevels(text: string): string {
  const levels = text.matchAll(/Feature: (\S+).*FinalizedVersionLevel: ([1-9]\S*)/g);
  return Array.from(levels, ([, name, level]) => `${name}=${level}`).join("\n");
}
