import * as path from "node:path";
import { javaArgs } from "@naru/harness/apache-kafka/installation";
import { startNaruInMemory } from "@naru/harness/brokers/naru";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { apacheKafka } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { WireConnection } from "@naru/harness/wire/connection";
import { createTopic } from "@naru/harness/wire/topic";
import { bothTargets, type Suite, type SuiteContext } from "../runner/suite.ts";

const program = path.join(
  import.meta.dirname,
  "../../programs/transactions/ShortTransactions.java",
);
const counts = {
  short: { aborts: 100, commits: 300 },
  long: { aborts: 1_000, commits: 20_000 },
} as const;
const LONG_LIMIT_MS = 900_000;

/** Runs back-to-back transactions as fast as Kafka's Java producer can complete them. */
export const shortTransactions: Suite = {
  name: "short-transactions",
  about: "Kafka's producer aborts what it has just sent, and commits one record after another",
  targets: bothTargets,
  needs: [apacheKafka],
  limitMs: 2 * LONG_LIMIT_MS,
  checkLimitMs: LONG_LIMIT_MS,
  async run(context) {
    {
      await using broker = await context.target.start();
      await runProducer(context, broker, "on a folder");
    }
    if (context.target.name !== "naru" || context.target.brokerIds !== undefined) return;
    await using broker = await startNaruInMemory();
    await runProducer(context, broker, "in memory");
  },
};

async function runProducer(
  { check, note, isLong }: SuiteContext,
  broker: RunningBroker,
  label: string,
): Promise<void> {
  const { aborts, commits } = counts[isLong ? "long" : "short"];
  using connection = await WireConnection.open(broker);
  await createTopic(connection, "paid");
  for (const args of [`abort:${aborts}`, `commit:${commits}`]) {
    await check(`${label}: transactions ${args.replace(":", " ")} times in a row`, async () => {
      const all = [program, broker.bootstrap, "paid", args];
      note((await output("java", javaArgs(all), { limitMs: LONG_LIMIT_MS })).trim());
    });
  }
  await check(`${label}: the broker shuts down on request`, () => broker.stop());
}
