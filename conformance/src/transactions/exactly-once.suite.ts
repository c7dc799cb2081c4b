import assert from "node:assert/strict";
import * as path from "node:path";
import { RestartableBroker } from "@naru/harness/brokers/restartable-broker";
import { apacheKafka, command } from "@naru/harness/prerequisites";
import { seedOfRun } from "@naru/harness/seed";
import { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, createTopic, produce, readAll, textRecord } from "@naru/harness/wire/topic";
import { copyUnderKills, PARTITIONS, SOURCE, TARGETS } from "./copy-under-kills.ts";
import { confluentKafka } from "../runner/toolchains.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

const recordCounts = { some: 100_000, all: 500_000 } as const;
const BATCH_RECORDS = 1_000;
/** Apache Kafka takes 12 s to restart after a kill, because its old session must expire first. */
const killsMax = { naru: { some: 7, all: 60 }, "apache-kafka": { some: 2, all: 6 } } as const;
/**
 * Longer than a restart, because Kafka 4.3.1 may skip markers if a timeout occurs during startup.
 */
const transactionTimeoutsMs = { naru: 6_000, "apache-kafka": 25_000 } as const;
const LIMIT_MS = { some: 150_000, all: 900_000 } as const;

const settings = {
  // Quickly abort the open transactions of killed copiers.
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": "1000",
};

/** Checks that consume-transform-produce loops copy exactly once while processes are killed. */
export const exactlyOnce: Suite = {
  name: "exactly-once",
  about: "100,000 records copied in transactions under kill -9: each once, in order, none aborted",
  targets: bothTargets,
  needs: [apacheKafka, confluentKafka, command("kcat")],
  limitMs: LIMIT_MS.all,
  checkLimitMs: LIMIT_MS.all,
  async run(context) {
    const { check, directory, isLong, note, target } = context;
    const records = recordCounts[isLong ? "all" : "some"];
    const seed = seedOfRun();
    note(`seed ${seed}`);
    await using broker = await RestartableBroker.start(target, {
      directory: path.join(directory, "data"),
      settings,
    });
    await createNumberTopics(broker, records);
    await check("Java, librdkafka and Naru copy each record exactly once, in order", async () => {
      const size = isLong ? "all" : "some";
      await copyUnderKills(context, broker, {
        seed,
        records,
        killsMax: killsMax[target.name][size],
        transactionTimeoutMs: transactionTimeoutsMs[target.name],
      });
    });
    await check("the log has aborted records, which no consumer received", async () => {
      using connection = await WireConnection.open(broker.current);
      for (const topic of TARGETS) {
        const aborted = (await countAll(connection, topic)) - records;
        note(`${topic}: ${aborted} records are of aborted transactions`);
        assert.ok(aborted > 0, `${topic}: ${aborted}`);
      }
    });
  },
};

/** Creates the topics, and fills each input partition with consecutive numbers from 0. */
async function createNumberTopics(broker: RestartableBroker, records: number): Promise<void> {
  using connection = await WireConnection.open(broker.current);
  for (const topic of [SOURCE, ...TARGETS]) {
    await createTopic(connection, topic, { partitions: PARTITIONS });
  }
  for (let partition = 0; partition < PARTITIONS; partition += 1) {
    for (let from = 0; from < records / PARTITIONS; from += BATCH_RECORDS) {
      const batch = Array.from({ length: BATCH_RECORDS }, (_, i) =>
        textRecord(null, `${from + i}`),
      );
      await produce(connection, { topic: SOURCE, partition }, batchOf(batch));
    }
  }
}

async function countAll(connection: WireConnection, topic: string): Promise<number> {
  let count = 0;
  for (let partition = 0; partition < PARTITIONS; partition += 1) {
    count += (await readAll(connection, { topic, partition })).length;
  }
  return count;
}
