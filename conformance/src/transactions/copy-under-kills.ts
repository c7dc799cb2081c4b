import assert from "node:assert/strict";
import * as timers from "node:timers/promises";
import { Kafka } from "@naru/client";
import { SeededRandom } from "@naru/harness/seeded-random";
import { until } from "@naru/harness/waiting";
import type { SuiteContext } from "../runner/suite.ts";
import { CommittedReader } from "./committed-reader.ts";
import {
  clientCopier,
  type Copier,
  javaCopier,
  kafkaJsCopier,
  librdkafkaCopier,
} from "./copier.ts";

export const SOURCE = "numbers";
/** The output topics of the copiers. */
export const TARGETS = ["by-java", "by-librdkafka", "by-naru"] as const;
export const PARTITIONS = 2;
const KILLS_MIN = 2;
const READ_LIMIT_MS = 30_000;

/** One or more brokers that can be killed and restarted. */
export interface Restartable {
  readonly bootstrap: string;
  readonly kills: number;
  killAndStart(): Promise<void>;
}

export interface KillPlan {
  readonly seed: number;
  /** Total number of records in `SOURCE`. Each partition holds consecutive numbers from 0. */
  readonly records: number;
  readonly killsMax: number;
  readonly transactionTimeoutMs: number;
  /** An additional output topic, for a KafkaJS copier. */
  readonly kafkaJsTarget?: string;
}

/**
 * Copies SOURCE in transactions with three clients while brokers and copiers are killed: each copy
 * must have every record once, in order.
 */
export async function copyUnderKills(
  { note }: Pick<SuiteContext, "note">,
  broker: Restartable,
  { seed, records, killsMax, transactionTimeoutMs, kafkaJsTarget }: KillPlan,
): Promise<void> {
  const work = { bootstrap: broker.bootstrap, source: SOURCE, transactionTimeoutMs, seed };
  using readers = new DisposableStack();
  const extraTargets = kafkaJsTarget === undefined ? [] : [kafkaJsTarget];
  const outputs = [...TARGETS, ...extraTargets].map((topic) =>
    readers.use(new CommittedReader(broker.bootstrap, topic, PARTITIONS)),
  );
  const copiers = [
    javaCopier({ ...work, target: "by-java" }, 0),
    javaCopier({ ...work, target: "by-java" }, 1),
    librdkafkaCopier({ ...work, target: "by-librdkafka" }),
    clientCopier({ ...work, target: "by-naru" }, 0),
    clientCopier({ ...work, target: "by-naru" }, 1),
    ...extraTargets.map((target) => kafkaJsCopier({ ...work, target })),
  ];
  await killRandomly(broker, copiers, { kills: killsMax, random: new SeededRandom(seed) });
  for (const reader of outputs) {
    await until("all records, read_committed", READ_LIMIT_MS, () =>
      reader.count >= records || reader.violation !== undefined ? true : undefined,
    );
    assert.equal(reader.violation, undefined);
    assert.equal(reader.count, records);
  }
  const copierKills = copiers.reduce((sum, { kills }) => sum + kills, 0);
  note(`brokers were killed ${broker.kills} times, copiers ${copierKills} times`);
  for (const copier of copiers) copier.failures.forEach((failure) => note(failure));
  assert.ok(broker.kills >= KILLS_MIN, `${broker.kills} kills say little, expected ${KILLS_MIN}`);
}

/** Randomly kills a broker, a copier or both, then waits until all copies are complete. */
async function killRandomly(
  broker: Restartable,
  copiers: readonly Copier[],
  { kills, random }: { kills: number; random: SeededRandom },
): Promise<void> {
  const done = Promise.all(copiers.map((copier) => copier.done));
  done.catch(() => undefined);
  while (copiers.some((copier) => !copier.isDone) && broker.kills < kills) {
    await Promise.race([timers.setTimeout(random.between(800, 3_500)), done]);
    if (random.chance(0.4)) random.pick(copiers).kill();
    if (random.chance(0.8)) await broker.killAndStart();
  }
  await done;
}

/** Creates the topics, and fills each input partition with consecutive numbers from 0. */
export async function createNumberTopics(
  bootstrapServers: string,
  count: number,
  moreTargets: readonly string[] = [],
): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers });
  for (const name of [SOURCE, ...TARGETS, ...moreTargets]) {
    await kafka.admin().createTopic({ name, numPartitions: PARTITIONS });
  }
  await kafka.producer().send(
    Array.from({ length: count }, (_, index) => ({
      topic: SOURCE,
      partition: index % PARTITIONS,
      value: String(Math.floor(index / PARTITIONS)),
    })),
  );
}
