import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import * as timers from "node:timers/promises";
import { spawnNaru } from "@naru/harness/brokers/naru";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { WireConnection } from "@naru/harness/wire/connection";
import { createTopic } from "@naru/harness/wire/topic";
import { bothTargets, type Suite, type SuiteContext } from "../runner/suite.ts";
import { NumberWriter } from "./acknowledged-load.ts";

/** Apache Kafka takes 12 s to restart after a kill, because its old session must expire first. */
const rounds = { naru: 6, "apache-kafka": 2 } as const;
const ROUND_MS_MIN = 200;
const ROUND_MS_SPREAD = 1_200;
const CRASH_LOOP_ROUNDS = 10;
const CRASH_LOOP_MS_MAX = 700;
const PARTITIONS = 3;

/**
 * Kills the broker at random times under load. Each acknowledged record must exist exactly once.
 */
export const kill: Suite = {
  name: "kill",
  about: "kill -9 under acks=all load: nothing acknowledged is missing, no retry writes twice",
  targets: bothTargets,
  needs: [],
  limitMs: 240_000,
  checkLimitMs: 120_000,
  async run(context) {
    const { target, check, directory } = context;
    const data = path.join(directory, "data");
    let broker: RunningBroker | undefined = await target.start({ directory: data });
    {
      using connection = await WireConnection.open(broker);
      await createTopic(connection, "numbers", { partitions: PARTITIONS });
    }
    const writers = [...Array(PARTITIONS).keys()].map(
      (partition) => new NumberWriter({ topic: "numbers", partition }, () => broker),
    );
    for (const writer of writers) writer.start();
    for (let round = 1; round <= rounds[target.name]; round += 1) {
      await check(`round ${round}: no record is lost after a kill under load`, async () => {
        const before = writers.map(({ count }) => count);
        await timers.setTimeout(ROUND_MS_MIN + Math.random() * ROUND_MS_SPREAD);
        const killed = broker!;
        broker = undefined;
        await killed.kill();
        broker = await target.start({ directory: data });
        assert.ok(
          writers.every(({ count }, i) => count > before[i]!),
          `${before.join()} to ${writers.map(({ count }) => count).join()}`,
        );
        if (target.name === "naru") assert.match(broker.output(), /numbers-\d: .*unclean stop/);
      });
    }
    await check("each number is stored once, at its acknowledged offset", async () => {
      await Promise.all(writers.map((writer) => writer.stop()));
      using connection = await WireConnection.open(broker!);
      for (const writer of writers) await writer.check(connection);
    });
    const total = writers.reduce((sum, { count }) => sum + count, 0);
    context.note(`${total} records acknowledged over ${rounds[target.name]} kills`);
    await broker.stop();
    if (target.name === "naru") await checkCrashLoop(context, data, writers);
  },
};

async function checkCrashLoop(
  { check, target, directory }: SuiteContext,
  data: string,
  writers: readonly NumberWriter[],
): Promise<void> {
  await check(`${CRASH_LOOP_ROUNDS} kills during startup leave the data intact`, async () => {
    const files = countFiles(data);
    for (let round = 0; round < CRASH_LOOP_ROUNDS; round += 1) {
      const child = await spawnNaru({ directory: data });
      await timers.setTimeout(Math.random() * CRASH_LOOP_MS_MAX);
      child.signal("SIGKILL");
      await child.exited;
    }
    await using broker = await target.start({ directory: data });
    using connection = await WireConnection.open(broker);
    for (const writer of writers) await writer.check(connection);
    await broker.stop();
    const after = countFiles(data);
    assert.ok(
      after <= files + CRASH_LOOP_ROUNDS,
      `${files} files grew to ${after} in ${directory}`,
    );
  });
}

function countFiles(directory: string): number {
  return fs.readdirSync(directory, { recursive: true }).length;
}
