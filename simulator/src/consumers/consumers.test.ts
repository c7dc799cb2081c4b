// Goal: consumers, listeners and the KafkaJS drop-in keep the same guarantees for each partition.
// Method: each seed runs random steps against one API in virtual time, checked by one model.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { seedOfRun, seedsOfTest } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { bySize } from "@naru/harness/test-size";
import { messageOf } from "@naru/runtime";
import { startCluster, type ClusterOptions } from "@naru/testing";
import { SESSION_TIMEOUT_MS } from "./drivers.ts";
import { API_PROTOCOL_PAIRS, planOf, TOPICS, USER, variantOf } from "./plan.ts";
import { expectProgress, produce, resumeAll, startBrokers, STEPS, stopBroker } from "./steps.ts";
import { World } from "./world.ts";

const CLUSTER: ClusterOptions = {
  time: "virtual",
  brokers: 2,
  config: {
    "auto.create.topics.enable": false,
    "offsets.topic.num.partitions": 1,
    "group.consumer.min.session.timeout.ms": SESSION_TIMEOUT_MS,
    "group.consumer.session.timeout.ms": SESSION_TIMEOUT_MS,
    // Idle replica fetches would otherwise use much of the CPU time.
    "replica.fetch.wait.max.ms": 2_000,
  },
  security: {
    users: { [USER]: "secret" },
    acls: [
      { user: USER, allow: ["ALL"], topic: "*" },
      { user: USER, allow: ["ALL"], group: "*" },
    ],
  },
};

describe("every consumer API keeps its guarantees for each partition", () => {
  const count = bySize({ small: 1, medium: API_PROTOCOL_PAIRS.length });
  for (const seed of seedsOfTest({ first: seedOfRun(), count })) {
    const { api, isBatch, groupProtocol = "none" } = variantOf(seed);
    const unit = isBatch ? "batches" : "records";

    test(`seed ${seed}: ${api}, ${unit}, group protocol ${groupProtocol}`, () => verify(seed));
  }
});

async function verify(seed: number): Promise<void> {
  await using cluster = await startCluster({ ...CLUSTER, seed });
  const random = new SeededRandom(seed);
  const world = new World(cluster, planOf(seed, random), random);

  try {
    await cluster.run(async () => {
      await start(world);

      for (const step of random.sample(STEPS, STEPS.length)) {
        await step(world);
        await world.advanceAndCheck(random.pick([0, 10, 300, 2_000]));
      }

      await finish(world);
    });
  } catch (cause) {
    const lines = [
      `seed ${seed}: ${messageOf(cause)}`,
      `Rerun with NARU_CONFORMANCE_SEED=${seed} NARU_SEED_COUNT=1.`,
      JSON.stringify(world.plan),
      ...world.history,
    ];
    throw new Error(lines.join("\n"), { cause });
  }
}

async function start(world: World): Promise<void> {
  for (const topic of TOPICS) {
    await world.createTopic(topic);
    await produce(world, topic);
  }

  // The first offset lookup creates the offsets topic, which needs both brokers.
  await world.check();
  if (world.random.chance(0.3)) await stopBroker(world);

  await world.startApplication();
  if (world.random.chance(0.7)) await expectProgress(world);
}

/** Ends all faults, and requires every record to be handled and committed. */
async function finish(world: World): Promise<void> {
  await startBrokers(world);
  resumeAll(world);
  await expectProgress(world);
  assert.ok(world.application.hasStarted, "start: the promise is still pending");

  world.trace("close the application");
  await world.application.stop("close");
  const commits = await world.check();
  if (world.plan.groupProtocol === undefined) return;

  for (const { topic, partition, position } of world.model.logs) {
    const commit = commits.find((each) => each.topic === topic && each.partition === partition);
    const message = `close: ${topic}-${partition} committed ${commit?.offset}, not ${position}`;
    assert.ok(commit?.offset === position, message);
  }
}
