// Inserts mapValues or mapValuesAsync at the same places of a random topology, and compares the
// records that are written. The function fails for some values.
import assert from "node:assert/strict";
import { test } from "node:test";
import { topic } from "@naru/client";
import { seedsOfTest } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { slow } from "@naru/harness/test-size";
import type { Topology } from "@naru/streams";
import { TopologyTestDriver } from "@naru/streams/testing";
import { bytesOrPlaceholder } from "../src/driver/driver-serdes.ts";
import { Loopback } from "../src/driver/loopback.ts";
import { streamsSettings } from "../src/options/streams-options.ts";
import { MemoryStorage } from "../src/state/storage.ts";
import { TaskOffsetMetadata } from "../src/state/task-offset-metadata.ts";
import { NO_HEADERS, type OutputRecord } from "../src/stream-record.ts";
import { createStore } from "../src/task/task-host.ts";
import { Task } from "../src/task/task.ts";
import { subTopologyOf } from "../src/topology/plan.ts";
import { buildSteps, type Extend } from "./random-topologies/build-steps.ts";
import { randomTrial, type Trial } from "./random-topologies/trial.ts";
import { text } from "./test-cluster.ts";

const options = {
  applicationId: "app",
  processingExceptionHandler: "continue",
  errorsDeadLetterQueueTopicName: "dead",
} as const;
const failure = new Error("no such row");

function lookUp(value: unknown): unknown {
  if (String(value).endsWith("7")) throw failure;
  return value;
}

async function compare(
  run: (topology: Topology, trial: Trial, random: SeededRandom) => Promise<unknown>,
): Promise<void> {
  const seeds = seedsOfTest({ first: 0, count: 50 });
  let rejectedCount = 0;
  for (const seed of seeds) {
    const random = new SeededRandom(seed);
    const trial = randomTrial(random, { allowsForeignKeys: true });
    const topologyOptimization = random.pick(["none", "all", "naru"]);
    const build = (extend: Extend): Topology =>
      buildSteps(trial.steps, (stream, step) =>
        step.salt % 2 === 0 ? extend(stream, step) : stream,
      ).build({ topologyOptimization });
    const lookUpLater = async (value: unknown): Promise<unknown> => {
      for (let left = random.below(20); left > 0; left -= 1) await Promise.resolve();
      return lookUp(value);
    };

    let topology: Topology;
    try {
      topology = build((stream) =>
        stream.mapValuesAsync(lookUpLater, { concurrency: random.pick([1, 3, 20]) }),
      );
    } catch (error) {
      assert.match(String(error), /State is shared/);
      rejectedCount += 1;
      continue;
    }

    const reference = build((stream) => stream.mapValues(lookUp));
    assert.equal(topology.describe(), reference.describe());
    assert.deepEqual(
      await run(topology, trial, random),
      await run(reference, trial, random),
      `seed ${seed}`,
    );
  }
  assert.ok(rejectedCount <= seeds.length / 10, `${rejectedCount} topologies were rejected`);
}

/** Creates one task for all sub-topologies, without a record cache. Global tables are empty. */
function taskOf({ plan }: Topology, send: (record: OutputRecord) => void): Task {
  const settings = streamsSettings({ ...options, statestoreCacheMaxBytes: 0 });
  const loopback = new Loopback({ plan, settings, nowMs: () => 0, wrapSerde: (serde) => serde });
  const host = { ...loopback.host, send };
  const subTopology = subTopologyOf(
    0,
    plan.subTopologies().flatMap(({ isGlobal, nodes }) => (isGlobal ? [] : nodes)),
  );
  const offsetMetadata = new TaskOffsetMetadata();
  const stores = subTopology.stores.map((spec) =>
    createStore(host, { spec, marks: offsetMetadata, partition: 0, storage: new MemoryStorage() }),
  );
  return new Task(host, { id: "0_0", subTopology, stores, offsetMetadata });
}

test("with many records in flight, a task writes the same sequence as with mapValues", slow, () =>
  compare(async (topology, { inputs }, random) => {
    const log: Pick<OutputRecord, "topic" | "key" | "value" | "timestamp">[] = [...inputs];
    const task = taskOf(topology, ({ topic: name, key, value, timestamp, changelog }) => {
      if (changelog === undefined) log.push({ topic: name, key, value, timestamp });
    });
    const { pipeline, queues } = task;

    // Each round reads the repartition records of the previous one.
    for (let offset = 0; offset < log.length;) {
      for (; offset < log.length; offset += 1) {
        const { topic: name, timestamp = 0, ...pair } = log[offset]!;
        const [key = null, value = null] = [pair.key, pair.value].map((part) =>
          bytesOrPlaceholder(part, part),
        );
        const record = { key, value, timestamp, headers: NO_HEADERS };
        if (queues.has(name)) task.add(name, [{ ...record, topic: name, partition: 0, offset }]);
      }
      while (task.process() !== undefined || !pipeline.isIdle) {
        if (random.chance(0.5)) pipeline.step();
        if (random.chance(0.5)) await Promise.resolve();
      }
    }
    return log;
  }),
);

test("the test driver writes the same topics and changelogs as with mapValues", slow, () =>
  compare(async (topology, { inputs, cacheBytes }) => {
    using driver = new TopologyTestDriver(topology, {
      ...options,
      statestoreCacheMaxBytes: cacheBytes,
    });
    for (const record of inputs) driver.inputTopic(topic(record.topic, text)).pipeRecord(record);
    await driver.settled();
    return [...driver.producedTopicNames()]
      .sort()
      .map((name) => [name, driver.outputTopic(topic(name)).readRecordsToList()]);
  }),
);
