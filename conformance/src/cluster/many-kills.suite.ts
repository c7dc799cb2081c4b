import assert from "node:assert/strict";
import * as timers from "node:timers/promises";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { command } from "@naru/harness/prerequisites";
import { seedOfRun } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { until } from "@naru/harness/waiting";
import { CommittedReader } from "../transactions/committed-reader.ts";
import { BROKERS, RestartableCluster } from "./restartable-cluster.ts";
import type { Suite } from "../runner/suite.ts";

const PARTITIONS = [0, 1, 2];
const PAUSE_MS = 50;
const TIMEOUT_MS = 120_000;
const LIMIT_MS = 1_800_000;

/** Repeatedly kills one, two or all brokers, with no pause, while a producer keeps writing. */
export const manyKills: Suite = {
  name: "many-kills",
  about: "one, two or all of three brokers are killed under load: 6 kills, with --all 200",
  targets: ["naru"],
  needs: [command("kcat")],
  limitMs: LIMIT_MS,
  checkLimitMs: LIMIT_MS,
  async run({ check, note, isLong }) {
    const seed = seedOfRun();
    const random = new SeededRandom(seed);
    note(`seed ${seed}`);
    await using cluster = await RestartableCluster.start();
    await using kafka = new Kafka({ bootstrapServers: cluster.bootstrap, logger: silentLogger });
    await kafka.admin().createTopic({ name: "numbers", numPartitions: PARTITIONS.length });
    const producer = kafka.producer();
    let [written, kills, hasEnded] = [0, 0, false];
    const write = async (): Promise<void> => {
      await producer.send(
        PARTITIONS.map((partition) => ({ topic: "numbers", partition, value: `${written}` })),
      );
      written += 1;
    };
    const load = async (): Promise<void> => {
      for (;;) {
        await write();
        if (hasEnded) return;
        await timers.setTimeout(PAUSE_MS);
      }
    };
    const kill = async (): Promise<void> => {
      while (kills < (isLong ? 200 : 6)) {
        const before = written;
        await until("an acknowledgement", TIMEOUT_MS, () => written > before || undefined);
        const victims = BROKERS.filter(() => random.chance(0.5));
        await Promise.all(victims.map((nodeId) => cluster.broker(nodeId).kill()));
        await Promise.all(victims.map((nodeId) => cluster.startBroker(nodeId)));
        kills += victims.length;
      }
      hasEnded = true;
    };
    await check(
      "kcat reads each acknowledged record once and in order, during and after the kills",
      async () => {
        await write();
        using concurrentReader = new CommittedReader(
          cluster.bootstrap,
          "numbers",
          PARTITIONS.length,
        );
        await until("the first record", TIMEOUT_MS, () => concurrentReader.count > 0 || undefined);
        await Promise.all([load(), kill()]);
        using finalReader = new CommittedReader(cluster.bootstrap, "numbers", PARTITIONS.length);
        const records = written * PARTITIONS.length;
        note(`${kills} kills, ${records} records`);
        for (const reader of [finalReader, concurrentReader]) {
          await until("all records", TIMEOUT_MS, () => reader.count >= records || reader.violation);
          assert.deepEqual([reader.violation, reader.count], [undefined, records]);
        }
      },
    );
  },
};
