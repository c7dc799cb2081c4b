import * as fs from "node:fs";
import * as path from "node:path";
import type { ConsumerRecord } from "@naru/client";
import type { SeededRandom } from "@naru/harness/seeded-random";
import { nodeRuntime } from "@naru/runtime/node";
import type { StorageEngine, StreamsOptions } from "@naru/streams";
import type { Storage } from "../../../../packages/streams/src/state/storage.ts";
import { StreamsFixture } from "../../../../packages/streams/test/test-cluster.ts";
import { buildSteps } from "../../../../packages/streams/test/random-topologies/build-steps.ts";
import {
  lineOf,
  optionsOf,
  type Outcome,
} from "../../../../packages/streams/test/random-topologies/outcome.ts";
import type { Trial } from "../../../../packages/streams/test/random-topologies/trial.ts";

/** Enough virtual time for a record to pass all repartition topics and to be committed. */
const SETTLE_MS = 1_500;
/** Later than all timestamps of a trial. */
const START_MS = 10_000;
/** Postpones retention and compaction, so that changelogs keep every record. */
const BROKER_CONFIG = {
  "group.initial.rebalance.delay.ms": 0,
  "log.initial.task.delay.ms": 3_600_000,
  "log.cleaner.enable": false,
};

/**
 * Runs a trial in an instance with store files in `directory`, against a broker in virtual time.
 * Between records, the instance is sometimes closed or killed, and sometimes loses its files.
 */
export async function runTrialOnBroker(
  trial: Trial,
  random: SeededRandom,
  { engine, directory }: { readonly engine: StorageEngine; readonly directory: string },
): Promise<Outcome["topics"]> {
  const topics: Record<string, string[]> = {};
  const files = new StoreFiles(engine, directory);
  const options: StreamsOptions = {
    ...optionsOf(trial),
    processingGuarantee: random.pick(["at_least_once", "exactly_once_v2"] as const),
    commitIntervalMs: 10,
    repartitionPurgeIntervalMs: 3_600_000,
    openStorage: files.open,
  };
  // A restart resets the schedule of a punctuator, as it does in Java.
  const restartProbability = trial.steps.some(({ operator }) => operator === "process") ? 0 : 0.2;

  const run = async (fixture: StreamsFixture): Promise<void> => {
    const admin = fixture.kafka.admin();
    const producer = fixture.kafka.producer();
    const names = new Set(trial.steps.flatMap(({ topic }) => topic ?? []));
    await admin.createTopics(Array.from(names, (name) => ({ name, numPartitions: 1 })));
    await fixture.sim.clock.after(START_MS);

    let streams = await fixture.start(buildSteps(trial.steps), options);
    for (const { header, ...record } of trial.inputs) {
      await producer.send({ ...record, headers: header === undefined ? {} : { h: header } });
      await Promise.race([fixture.sim.clock.after(SETTLE_MS), streams.ended]);
      if (!random.chance(restartProbability)) continue;

      if (random.chance(0.5)) await streams.close();
      else fixture.kill();
      files.close({ deleteFiles: random.chance(0.3) });
      streams = await fixture.start(buildSteps(trial.steps), options);
    }
    await streams.close();

    for (const { name } of await admin.listTopics()) {
      const records = /^(out\d|app-)/.test(name) ? await fixture.records(name) : [];
      if (records.length > 0)
        topics[name] = records.map((record) => lineOf(withDriverTime(record)));
    }
  };

  await StreamsFixture.run(1, run, BROKER_CONFIG).finally(() => files.close({ deleteFiles: true }));
  return topics;
}

/** The producer timestamps some changelog records with the wall clock, which is 0 in a driver. */
function withDriverTime({
  key,
  value,
  timestamp,
  headers,
}: ConsumerRecord): Parameters<typeof lineOf>[0] {
  return { key, value, headers, timestamp: timestamp < START_MS ? timestamp : 0 };
}

/** Real files for the stores of a simulated machine. */
class StoreFiles {
  readonly #engine: StorageEngine;
  readonly #directory: string;
  readonly #opened: Storage[] = [];

  constructor(engine: StorageEngine, directory: string) {
    this.#engine = engine;
    this.#directory = directory;
  }

  readonly open = (simulatedPath: string): Storage => {
    fs.mkdirSync(this.#directory, { recursive: true });
    const file = path.join(this.#directory, path.basename(simulatedPath));
    const storage = this.#engine.open(file, { isRestorable: true, clock: nodeRuntime().clock });
    this.#opened.push(storage);
    return storage;
  };

  close({ deleteFiles }: { deleteFiles: boolean }): void {
    for (const storage of this.#opened.splice(0)) storage.close();
    if (deleteFiles) fs.rmSync(this.#directory, { recursive: true, force: true });
  }
}
