import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { kafkaTarget } from "@naru/harness/apache-kafka/server";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import { naruTarget } from "@naru/harness/brokers/naru";
import type { RunningBroker, Target } from "@naru/harness/brokers/target";
import { apacheKafka, command } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { describeDirectory } from "./describe-directory.ts";
import { confluentKafka, pythonCommand } from "../runner/toolchains.ts";
import { bothTargets, type Suite, type SuiteContext } from "../runner/suite.ts";

const filler = path.join(import.meta.dirname, "../../programs/transactions/filler.py");
/** Long enough for the filler to complete its other transactions on a busy machine. */
const TRANSACTION_TIMEOUT_MS = 20_000;
const DESCRIBE_LIMIT_MS = 60_000;
const COMMITTED_COUNT = 8;

const settings = {
  "group.initial.rebalance.delay.ms": "0",
  // Use one partition per internal topic, because coordinator placement is not under test.
  "offsets.topic.num.partitions": "1",
  "transaction.state.log.num.partitions": "1",
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": "500",
};

const shutdownCases = [
  { end: "stop", about: "stopped cleanly", open: [] },
  { end: "kill", about: "killed with a transaction open", open: ["open"] },
] as const;

type ShutdownCase = (typeof shutdownCases)[number];

/** Populates a directory with each broker and opens it with both. All four results must match. */
export const filledDirectory: Suite = {
  name: "filled-directory",
  about: "a data directory has the same records, offsets and transactions on both brokers",
  targets: bothTargets,
  needs: [apacheKafka, confluentKafka, command("kcat")],
  limitMs: 400_000,
  checkLimitMs: 150_000,
  async run(context) {
    using tools = new KafkaTools();
    // With Apache Kafka as the target, the suite only validates its own expectations.
    const brokers = context.target.name === "naru" ? [kafkaTarget, naruTarget] : [kafkaTarget];
    if (!context.isLong) context.note("--all adds: a clean shutdown");
    for (const end of shutdownCases.slice(context.isLong ? 0 : 1)) {
      let expected: readonly string[] | undefined;
      for (const filledBy of brokers) {
        const data = path.join(context.directory, `${filledBy.name}-${end.end}`);
        await context.check(`${filledBy.name} is filled, and ${end.about}`, async () => {
          await fill(filledBy, data, end);
        });
        for (const openedBy of brokers) {
          const name = `filled by ${filledBy.name}, ${end.about}, opened by ${openedBy.name}`;
          await context.check(name, async () => {
            const description = await open(context, openedBy, { data, tools, end });
            // The reference is Apache Kafka's result on its own directory, which comes first.
            expected ??= description;
            assert.deepEqual(description, expected);
          });
        }
      }
      checkExpected(expected ?? []);
    }
  },
};

async function fill(
  target: Target,
  directory: string,
  { end, open: args }: ShutdownCase,
): Promise<void> {
  await using broker = await target.start({ directory, settings });
  const all = [filler, broker.bootstrap, String(TRANSACTION_TIMEOUT_MS), ...args];
  assert.equal(await output(pythonCommand, all), "filled\n");
  await broker[end]();
}

/** Opens a copy of the directory, so that each broker starts from the same state. */
async function open(
  { directory, note }: SuiteContext,
  target: Target,
  { data, tools, end }: { data: string; tools: KafkaTools; end: ShutdownCase },
): Promise<string[]> {
  const copy = path.join(directory, "copy");
  fs.rmSync(copy, { recursive: true, force: true });
  fs.cpSync(data, copy, { recursive: true });
  if (target === kafkaTarget && end.end === "kill") await recoverWithoutAborting(copy);
  await using broker = await target.start({ directory: copy, settings });
  const description = await describeDirectory(broker, tools, { limitMs: DESCRIBE_LIMIT_MS });
  assert.equal(await countCommitted(broker), COMMITTED_COUNT);
  note(`${description.length} lines are the same`);
  await broker.stop();
  return description;
}

/**
 * Lets Apache Kafka recover the directory while transaction timeouts are suspended.
 *
 * After a kill, Kafka 4.3.1 runs its coordinator under the old registration until that is fenced.
 * If it aborts a transaction meanwhile, it treats the leaderless partitions as deleted and skips
 * their markers. The transaction then hangs.
 */
async function recoverWithoutAborting(directory: string): Promise<void> {
  const suspended = { "transaction.abort.timed.out.transaction.cleanup.interval.ms": "600000" };
  await using broker = await kafkaTarget.start({
    directory,
    settings: { ...settings, ...suspended },
  });
  await broker.stop();
}

async function countCommitted(broker: RunningBroker): Promise<number> {
  const args = `-b ${broker.bootstrap} -C -t paid -o beginning -e -q -f .`.split(" ");
  return (await output("kcat", [...args, "-X", "isolation.level=read_committed"])).length;
}

/** Checks that the reference contains the group's offsets and a completed transaction. */
function checkExpected(lines: readonly string[]): void {
  for (const pattern of [/^billing orders 0 7 /, /^billing orders 1 3 /, /^till Complete/]) {
    assert.ok(
      lines.some((line) => pattern.test(line)),
      `no line is like ${pattern}`,
    );
  }
}
