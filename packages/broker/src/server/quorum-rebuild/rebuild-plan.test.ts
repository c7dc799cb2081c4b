import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeMetadataRecord } from "@naru/protocol/messages/metadata-records";
import { SimulatedDisk, simulatedRuntime } from "@naru/runtime/simulated";
import { TOPIC_ID as topicId } from "../../log/log.fixture.ts";
import { ensureTopicId } from "../../log/partition-metadata.ts";
import { draftRecord } from "../../metadata/metadata-record.ts";
import { writeIdentity } from "../metadata-log/controller-directory.ts";
import { batchesOf, writeLog } from "../metadata-log/logs.fixture.ts";
import { encodeMetadataBatch } from "../metadata-log/metadata-batch.ts";
import { planRebuild } from "./rebuild-plan.ts";

const broker = (brokerId: number) =>
  draftRecord("RegisterBrokerRecord", 0, {
    brokerId,
    incarnationId: topicId,
    brokerEpoch: 1,
    endPoints: [],
    features: [],
    rack: null,
  });

const partition = (isr: number[], partitionId: number) =>
  draftRecord("PartitionRecord", 0, {
    topicId,
    partitionId,
    isr,
    replicas: [1, 2, 7],
    removingReplicas: [],
    addingReplicas: [],
    leader: 1,
    leaderEpoch: 0,
    partitionEpoch: 0,
  });

test("a plan lists the other brokers, and the partitions that the survivor may lack", async () => {
  const runtime = { ...simulatedRuntime({ seed: 1 }), disk: new SimulatedDisk() };
  const records = [
    ...[1, 2, 3, 7].map(broker),
    draftRecord("TopicRecord", 0, { name: "orders", topicId }),
    ...[
      [1, 2],
      [1, 7],
      [1, 2],
    ].map(partition),
  ].map((record) => encodeMetadataRecord(record));
  const batch = encodeMetadataBatch(records, { baseOffset: 2, epoch: 1, timestampMs: 1_000 });
  await writeLog(runtime.disk, "/data/__cluster_metadata-0", [...batchesOf("11"), batch]);
  await writeIdentity(runtime, "/data", { clusterId: "old", nodeId: 2, directoryId: topicId });
  for (const directory of [0, 1, 5].map((index) => `/data/orders-${index}`)) {
    runtime.disk.makeFolder(directory);
    await ensureTopicId(runtime.disk, directory, topicId);
  }

  const { quorum } = await planRebuild(runtime, {
    path: "/data",
    metadataPath: "/data",
    voters: [1, 2, 4].map((id) => ({ id, host: `n${id}`, port: 9093 })),
    from: [],
    join: undefined,
    allowNoAuthorizer: false,
  });

  const { removedIds, awaitedIds, lagging, elsewhere, strays } = quorum!;
  assert.deepEqual({ removedIds, awaitedIds }, { removedIds: [3], awaitedIds: [1, 7] });
  assert.deepEqual(
    [lagging, elsewhere, strays].map((all) => all.map((each) => each.partition)),
    [[1], [2], [5]],
  );
});
