import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import { randomUuid } from "@naru/protocol";
import type { Runtime } from "@naru/runtime";
import { silentLogger } from "@naru/runtime";
import { SimulatedDisk, SimulatedRandom, simulatedRuntime } from "@naru/runtime/simulated";
import { controllerCalls } from "../../controller/controller-calls.ts";
import { EmbeddedController } from "../../controller/embedded-controller.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { readBootstrapRecords } from "../data-directory/bootstrap-checkpoint.ts";
import { DataDirectory } from "../data-directory/data-directory.ts";
import { MetadataLog } from "./metadata-log.ts";
import { defaultMetadataLogConfig } from "./metadata-snapshots.ts";

const PATH = "/data";
const OUTCOMES_PER_CRASH = 3;

/** The effects that were acknowledged before the crash, and must survive it. */
interface Promised {
  clusterId?: string;
  brokerEpoch?: number;
  readonly partitions: Map<string, number>;
  readonly deleted: Set<string>;
  nextProducerId: number;
  isClean: boolean;
}

function nothingPromised(): Promised {
  return { partitions: new Map(), deleted: new Set(), nextProducerId: 0, isClean: false };
}

interface Started {
  readonly runtime: Runtime;
  readonly directory: DataDirectory;
  readonly log: MetadataLog;
  readonly controller: EmbeddedController;
}

async function start(runtime: Runtime): Promise<Started> {
  const logger = silentLogger;
  const directory = await DataDirectory.open({ runtime, logger, path: PATH, nodeId: 1 });
  const { directoryId, clusterId } = directory;
  // Make every snapshot due, and retain no old ones.
  const config = {
    ...defaultMetadataLogConfig,
    maxRecordBytesBetweenSnapshots: 1,
    retentionBytes: 0,
  };
  const log = await MetadataLog.open({
    runtime,
    logger,
    path: PATH,
    nodeId: 1,
    directoryId,
    config,
  });
  const controller = await EmbeddedController.start({
    runtime,
    logger,
    log,
    directoryId,
    bootstrapRecords: readBootstrapRecords(runtime.disk, PATH),
    onFailure: () => {},
    elections: { preferredMs: undefined, uncleanMs: 300_000 },
    config: {
      nodeId: 1,
      clusterId,
      sessionTimeoutMs: 9000,
      deleteTopicEnable: true,
      defaultPartitions: 1,
      defaultReplicationFactor: 1,
      staticConfigs: new Map(),
    },
  });
  return { runtime, directory, log, controller };
}

async function serve(
  { runtime, directory, controller }: Started,
  promised: Promised,
): Promise<number> {
  promised.clusterId = directory.clusterId;
  const { brokerEpoch, errorCode } = await controller.request(controllerCalls.registerBroker, {
    brokerId: 1,
    clusterId: directory.clusterId,
    incarnationId: randomUuid(runtime.random),
    listeners: [],
    features: [
      { name: "metadata.version", minSupportedVersion: 25, maxSupportedVersion: 30 },
      { name: "transaction.version", minSupportedVersion: 0, maxSupportedVersion: 2 },
      { name: "group.version", minSupportedVersion: 0, maxSupportedVersion: 1 },
    ],
    rack: null,
    logDirs: [directory.directoryId],
    previousBrokerEpoch: directory.cleanShutdown?.brokerEpoch ?? -1,
  });
  assert.equal(errorCode, 0);
  promised.brokerEpoch = brokerEpoch;
  const beat = { brokerId: 1, brokerEpoch, wantFence: false, wantShutDown: false };
  await controller.request(controllerCalls.heartbeat, {
    ...beat,
    currentMetadataOffset: controller.image.offset,
  });
  return brokerEpoch;
}

async function create(
  controller: EmbeddedController,
  name: string,
  promised: Promised,
): Promise<void> {
  const topic = { name, numPartitions: 2, replicationFactor: 1, assignments: [], configs: [] };
  const response = await controller.request(controllerCalls.createTopics, { topics: [topic] });
  assert.equal(response.topics[0]?.errorCode, 0);
  promised.partitions.set(name, 2);
}

/** Runs a node's whole lifecycle: format, topic changes, snapshots and a clean shutdown. */
async function life(runtime: Runtime, promised: Promised): Promise<void> {
  const started = await start(runtime);
  const { controller, log, directory } = started;
  const brokerEpoch = await serve(started, promised);
  await create(controller, "first", promised);
  // Concurrent requests are written in one batch.
  await Promise.all([
    create(controller, "second", promised),
    create(controller, "third", promised),
  ]);
  await log.snapshotWhenDue(controller.image);
  const timeoutMs = 0;
  const larger = { name: "first", count: 3, assignments: null };
  await controller.request(controllerCalls.createPartitions, {
    topics: [larger],
    timeoutMs,
    validateOnly: false,
  });
  promised.partitions.set("first", 3);
  const ids = await controller.request(controllerCalls.allocateProducerIds, {
    brokerId: 1,
    brokerEpoch,
  });
  promised.nextProducerId = ids.producerIdStart + ids.producerIdLen;
  await log.snapshotWhenDue(controller.image);
  await controller.request(controllerCalls.deleteTopics, { topicNames: ["second"], timeoutMs });
  promised.partitions.delete("second");
  promised.deleted.add("second");
  const currentMetadataOffset = controller.image.offset;
  const leave = { brokerId: 1, brokerEpoch, currentMetadataOffset, wantFence: false };
  while (
    !(await controller.request(controllerCalls.heartbeat, { ...leave, wantShutDown: true }))
      .shouldShutDown
  );
  await controller.close();
  log.close();
  await directory.markClean({ brokerEpoch });
  promised.isClean = true;
  directory.release();
}

function checkPromises(image: MetadataImage, promised: Promised): void {
  for (const [name, count] of promised.partitions) {
    const topic = image.topics.byName(name);
    // An unacknowledged deletion may have been committed.
    if (topic === undefined && name === "second") continue;
    assert.ok(topic !== undefined, `topic ${name} was acknowledged but is missing`);
    assert.ok(topic.partitions.size >= count, `topic ${name} has lost partitions`);
  }
  for (const name of promised.deleted) assert.equal(image.topics.byName(name), undefined);
  assert.ok(image.nextProducerId >= promised.nextProducerId, "producer ids would be reused");
}

// Goal: no acknowledged change is lost, and the node can always restart.
// Method: cut the power before each disk call of the lifecycle. For several outcomes of each crash,
// restart, check the acknowledged changes, and create one more topic.
test(
  "acknowledged changes survive a power loss at any disk call",
  { timeout: 120_000 },
  async () => {
    let crashes = 0;
    const stride = bySize({ small: 9, medium: 1 });
    for (let call = 1; ; call += stride) {
      const sim = simulatedRuntime({ seed: call });
      const disk = new SimulatedDisk({ random: new SimulatedRandom(call) });
      const promised = nothingPromised();
      disk.crashAt(call);
      const ended = await sim.run(
        life({ ...sim, disk }, promised).then(
          () => true,
          () => false,
        ),
      );
      for (let outcome = 0; outcome < OUTCOMES_PER_CRASH; outcome += 1) {
        const after = disk.crash(new SimulatedRandom(`${call}/${outcome}`));
        const again = simulatedRuntime({ seed: `${call}/${outcome}` });
        const runtime = { ...again, disk: after };
        const restarted = start(runtime).then(async (started) => {
          const { directory, controller } = started;
          if (promised.clusterId !== undefined)
            assert.equal(directory.clusterId, promised.clusterId);
          if (promised.isClean)
            assert.equal(directory.cleanShutdown?.brokerEpoch, promised.brokerEpoch);
          checkPromises(controller.image, promised);
          await serve(started, nothingPromised());
          await create(controller, "after", nothingPromised());
        });
        await again.run(restarted);
      }
      if (ended) break;
      crashes += 1;
    }
    assert.ok(crashes * stride > 80, `${crashes} crashes`);
  },
);
