import assert from "node:assert/strict";
import * as path from "node:path";
import { apacheKafka } from "@naru/harness/prerequisites";
import type { Suite, SuiteContext } from "../../runner/suite.ts";
import { accepted, acceptedBy, matchedRules } from "./accepted-differences.ts";
import { consumerProtocol } from "./consumer-protocol.ts";
import { type Difference, describe } from "./difference.ts";
import { BrokerPair } from "./broker-pair.ts";
import { compareFixedRequests } from "./fixed-requests.ts";
import { RestartRun } from "./restart.ts";
import { brokerSettings, runSeed, scenarios } from "./scenarios.ts";
import { transactions } from "./transactions.ts";

/** Number of seeds per scenario with `--all`. The default run takes the first half. */
const seedCounts: Readonly<Record<string, number>> = {
  idempotence: 20,
  produce: 10,
  recompression: 3,
  fetch: 10,
  offsets: 15,
  cluster: 10,
  admin: 3,
  transactions: 6,
  coordination: 15,
  "member-offsets": 6,
  "consumer-protocol": 12,
};
const FAILURES_SHOWN_MAX = 5;

/** Sends the same requests to Naru and Apache Kafka. Fails on unlisted differences. */
export const differential: Suite = {
  name: "differential",
  about:
    "fixed and random requests get the same responses from Naru and Apache Kafka, except for listed differences",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 600_000,
  checkLimitMs: 120_000,
  async run(context) {
    await compareResponses(context);
    await compareOtherSettings(context);
    await compareRestarts(context);
    for (const rule of accepted) {
      if (rule.kind !== "open") continue;
      context.note(
        `${matchedRules.has(rule) ? "still to be done" : "not met any more"}: ${rule.reason}`,
      );
    }
  },
};

async function compareResponses({ check, isLong, note }: SuiteContext): Promise<void> {
  await using pair = await BrokerPair.start({ settings: brokerSettings });
  for (const scenario of scenarios) {
    const count = Math.ceil(seedCounts[scenario.name]! / (isLong ? 1 : 4));
    await check(`${count} sequences of ${scenario.name} match Kafka`, async () => {
      const before = pair.differences.length;
      for (let seed = 1; seed <= count; seed += 1) await runSeed(pair, scenario, seed);
      assertAccepted(pair.differences.slice(before));
    });
  }
  note(`${pair.requestCount} requests to each`);
}

/** Each restrictive migration policy needs its own brokers, which unrelated checks then reuse. */
async function compareOtherSettings(context: SuiteContext): Promise<void> {
  const unverified = { "transaction.partition.verification.enable": "false" };
  for (const { policy, seed, settings, next } of [
    { policy: "disabled", seed: 100, settings: unverified, next: compareUnverified },
    { policy: "upgrade", seed: 130, next: compareFixedRequests },
    { policy: "downgrade", seed: 160 },
  ]) {
    await using pair = await BrokerPair.start({
      settings: { ...brokerSettings, ...settings, "group.consumer.migration.policy": policy },
    });
    await context.check(
      `2 group sequences match Kafka with migration policy ${policy}`,
      async () => {
        for (const each of [seed, seed + 1]) await runSeed(pair, consumerProtocol, each);
        assertAccepted(pair.differences);
      },
    );
    await next?.(pair, context);
  }
}

/** Without verification, producers can write to transactions that no coordinator tracks. */
async function compareUnverified(pair: BrokerPair, { check }: SuiteContext): Promise<void> {
  await check("3 sequences of transactions without verification match Kafka", async () => {
    const before = pair.differences.length;
    for (let seed = 101; seed <= 103; seed += 1) await runSeed(pair, transactions, seed);
    assertAccepted(pair.differences.slice(before));
  });
}

async function compareRestarts({ check, directory, isLong }: SuiteContext): Promise<void> {
  for (const [seed, end] of [
    [1, "kill"],
    [2, "stop"],
  ] as const) {
    if (end === "stop" && !isLong) continue;
    await check(`the state is the same after ${end}, and after swapping directories`, async () => {
      const directories = {
        naru: path.join(directory, `naru-${end}`),
        kafka: path.join(directory, `kafka-${end}`),
      };
      const run = await RestartRun.begin(directories, seed, end);
      if (end === "kill") await run.restart(end, "own folders");
      await run.restart(end, "each other's");
      await run.end();
      assertAccepted(run.differences);
    });
  }
}

function assertAccepted(differences: readonly Difference[]): void {
  const failures = differences.filter((each) => acceptedBy(each) === undefined);
  const shown = failures.slice(0, FAILURES_SHOWN_MAX).map(describe).join("\n");
  assert.equal(failures.length, 0, `${failures.length} differences\n${shown}`);
}
