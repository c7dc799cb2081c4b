import * as fs from "node:fs";
import * as path from "node:path";
import { kafkaTarget } from "@naru/harness/apache-kafka/server";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { apacheKafka } from "@naru/harness/prerequisites";
import { WireConnection } from "@naru/harness/wire/connection";
import { makeTransactions } from "./parity/open-transactions.ts";
import type { Suite } from "../runner/suite.ts";
import { checkDumps } from "./output/dumps.ts";
import { OutputComparison } from "./output/compare-output.ts";
import {
  deleteCommands,
  groupCommands,
  groupSettings,
  makeGroups,
  resetCommands,
} from "./output/groups.ts";
import { sortLines } from "./output/normalize-output.ts";
import {
  clusterCommands,
  configCommands,
  abortCommands,
  listGroupCommands,
  performanceCommands,
  type CommandCase,
  recordCommands,
  topicCommands,
  transactionCommands,
} from "./output/commands.ts";

const settings = {
  ...groupSettings,
  "transaction.partition.verification.enable": "false",
  "transaction.state.log.num.partitions": "1",
};

const groupTool = (argLine: string): CommandCase => [
  "kafka-consumer-groups",
  argLine,
  { normalize: sortLines },
];

/** The order matters, because later commands depend on the changes of earlier ones. */
const cases: readonly CommandCase[] = [
  ...topicCommands,
  ...recordCommands,
  ...transactionCommands,
  ...clusterCommands,
  ...abortCommands,
  ...listGroupCommands,
  ...groupCommands.map(groupTool),
  ...resetCommands.map(groupTool),
  ...deleteCommands.map(groupTool),
  ...configCommands,
  ...performanceCommands,
];

/** Compares the output of the command-line tools against Naru and against Apache Kafka. */
export const sameOutput: Suite = {
  name: "same-output",
  about: "Kafka's tools and those in bin/ print the same output for Naru and for Apache Kafka",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 400_000,
  async run({ target, check, directory }) {
    await using naru = await target.start({ settings });
    await using kafka = await kafkaTarget.start({ settings });
    using stack = new DisposableStack();
    await check("both brokers have the same topics, groups and transactions", async () => {
      for (const resource of await Promise.all([naru, kafka].map(seedBroker))) stack.use(resource);
      writeFiles(directory);
    });
    using comparison = new OutputComparison(naru, kafka);
    for (const [tool, argLine, options] of cases) {
      await check(`${tool} ${argLine}`, () =>
        comparison.compare(tool, split(argLine.replace("FOLDER", directory)), options),
      );
    }
    await checkDumps({ naru, kafka }, check);
  },
};

async function seedBroker(broker: RunningBroker): Promise<Disposable> {
  const groups = await makeGroups(broker);
  using connection = await WireConnection.open(broker);
  await makeTransactions(connection);
  return groups;
}

function writeFiles(directory: string): void {
  const partitions = [{ topic: "k-second", partition: 0, offset: 1 }];
  fs.writeFileSync(path.join(directory, "delete.json"), JSON.stringify({ partitions, version: 1 }));
  for (const tool of ["k", "n"]) {
    const lines = [0, 1, 2].map((partition) => `${tool}-simple.orders,${partition},5\n`);
    fs.writeFileSync(path.join(directory, `${tool}-plan.csv`), lines.join(""));
    const groupLines = lines.map((line) => `${tool}-simple,${line}`);
    fs.writeFileSync(path.join(directory, `${tool}-plans.csv`), groupLines.join(""));
  }
}

function split(argLine: string): string[] {
  return argLine === "" ? [] : argLine.split(" ");
}
