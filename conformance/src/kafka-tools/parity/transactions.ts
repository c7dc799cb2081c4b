import assert from "node:assert/strict";
import type { Check } from "../../runner/suite.ts";
import { withDurationInHours } from "../output/normalize-output.ts";
import type { BothTools } from "./both-tools.ts";

const TOOL = "kafka-transactions";

/** Read-only commands that succeed. */
export const transactionArgLines: readonly string[] = [
  "list",
  "list --transactional-id-pattern o.*",
  "list --transactional-id-pattern nobody",
  "list --duration-filter 3600000",
  "list --duration-filter -1",
  "describe --transactional-id ended",
  "describe-producers --topic hung --partition 0",
  "describe-producers --topic hung --partition 0 --broker-id 1",
  "find-hanging --topic hung",
  "find-hanging --topic hung --partition 0",
  "find-hanging --broker-id 1",
  "find-hanging --broker-id 7",
  "find-hanging --topic hung --max-transaction-timeout 90",
  "--version",
];

/** Commands that exit with code 1. */
const invalidArgs: readonly string[] = [
  "describe --transactional-id nobody",
  "find-hanging --topic nowhere",
  "abort --topic hung --partition 0 --start-offset 99",
  "",
  "bogus",
  "describe",
  "describe-producers --topic hung",
  "describe-producers --topic hung --partition x",
  "abort --topic hung --partition 0",
  "abort --topic hung --partition 0 --producer-id 3",
  "abort --topic hung --partition 0 --producer-id 3 --producer-epoch 0",
  "find-hanging",
  "find-hanging --partition 0 --broker-id 1",
  "forceTerminateTransaction",
  "list --transactional-id-pattern (",
  "--command-config /nowhere/at/all list",
];

/** Compares bin/kafka-transactions.sh with Kafka's tool, on a hanging and an open transaction. */
export async function compareTransactions(both: BothTools, check: Check): Promise<void> {
  for (const argLine of transactionArgLines) {
    await check(`${TOOL} ${argLine}`, () =>
      both.assertSameOutput(TOOL, argLine.split(" "), { code: 0, normalize: withDurationInHours }),
    );
  }
  for (const argLine of invalidArgs) {
    await check(`${TOOL} ${argLine}: rejected`, () =>
      both.assertSameOutput(TOOL, argLine === "" ? [] : argLine.split(" "), { code: 1 }),
    );
  }
  await check(`${TOOL} describes an open transaction`, () =>
    both.assertSameOutput(TOOL, ["describe", "--transactional-id", "open"], {
      normalize: withoutDuration,
    }),
  );
  await check(`${TOOL} abort ends the hanging transaction`, async () => {
    const aborted = await both.runNaru(
      TOOL,
      "abort --topic hung --partition 0 --start-offset 1".split(" "),
    );
    assert.deepEqual([aborted.code, aborted.stdout], [0, ""], aborted.stderr);
    const found = await both.runKafka(TOOL, "find-hanging --topic hung".split(" "));
    assert.equal(found.stdout.trimEnd().split("\n").length, 1, found.stdout);
  });
  await check(`${TOOL} forceTerminateTransaction ends an open transaction`, async () => {
    const args = "forceTerminateTransaction --transactionalId open".split(" ");
    const ended = await both.runNaru(TOOL, args);
    assert.deepEqual([ended.code, ended.stdout], [0, ""], ended.stderr);
    const { stdout } = await both.runKafka(TOOL, "describe --transactional-id open".split(" "));
    assert.match(stdout, /\tEmpty *\t/);
    await both.assertSameOutput(TOOL, ["list"]);
  });
  await check("the transaction log is printed as JSON", () => {
    const read = "--topic __transaction_state --partition 0 --from-beginning --timeout-ms 1500";
    const formatter = "org.apache.kafka.tools.consumer.TransactionLogMessageFormatter";
    return both.assertSameOutput(
      "kafka-console-consumer",
      `${read} --formatter ${formatter}`.split(" "),
    );
  });
}

/** Removes the TransactionDurationMs column, which changes between the two calls. */
function withoutDuration(stdout: string): string {
  const lines = stdout.split("\n").map((line) => line.split("\t"));
  const column = lines[0]?.findIndex((title) => title.trim() === "TransactionDurationMs");
  return lines.map((cells) => cells.filter((_, index) => index !== column).join("\t")).join("\n");
}
