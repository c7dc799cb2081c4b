import { SeededRandom } from "@naru/harness/seeded-random";
import { administration } from "./administration.ts";
import { cluster } from "./cluster.ts";
import { coordination } from "./coordination.ts";
import { consumerProtocol } from "./consumer-protocol.ts";
import { fetching } from "./fetching.ts";
import { idempotence } from "./idempotence.ts";
import { memberOffsets } from "./member-offsets.ts";
import { offsets } from "./offsets.ts";
import type { BrokerPair } from "./broker-pair.ts";
import { plainProduce } from "./plain-produce.ts";
import { recompression } from "./recompression.ts";
import type { Scenario } from "./scenario.ts";
import { transactions } from "./transactions.ts";

export const scenarios: readonly Scenario[] = [
  idempotence,
  plainProduce,
  recompression,
  fetching,
  offsets,
  cluster,
  administration,
  transactions,
  coordination,
  memberOffsets,
  consumerProtocol,
];

/** Settings for both brokers that make their responses comparable. */
export const brokerSettings = {
  // Keep periodic retention checks from deleting records during a comparison.
  "log.retention.check.interval.ms": "3600000",
  // A group's offsets partition is visible in the descriptions of its transactions.
  "offsets.topic.num.partitions": "3",
  "group.initial.rebalance.delay.ms": "0",
  // The uniform assignor's result depends on hash table order.
  "group.consumer.assignors": "range",
  "group.consumer.assignment.interval.ms": "0",
} as const;

/** Runs the sequence for one scenario and seed. */
export async function runSeed(pair: BrokerPair, scenario: Scenario, seed: number): Promise<void> {
  pair.at(`${scenario.name} seed ${seed}`);
  await scenario.run(pair, new SeededRandom(seed), { topic: `${scenario.name}-${seed}` });
}
