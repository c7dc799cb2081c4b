import { Kafka } from "@naru/client";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { until } from "@naru/harness/waiting";
import { adminCalls } from "@naru/harness/wire/admin-calls";
import { calls } from "@naru/harness/wire/calls";
import { WireConnection } from "@naru/harness/wire/connection";
import { groupCalls } from "@naru/harness/wire/group-calls";
import { errorByCode, ONE_UUID } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import { transactionCalls } from "../protocol/differential/transaction-calls.ts";
import { fixedHosts } from "./cidr-cases.ts";
import { writeOrders } from "./cidr-decisions.ts";
import { newerApis } from "./newer-apis.ts";

const WAIT_MS = 60_000;

interface Session {
  readonly kafka: Kafka;
  readonly wire: WireConnection;
  readonly lines: string[];
}

/** Sends the requests that Kafka 4.4 added to a fresh broker. Returns one line per result. */
export async function probeNewApis(broker: RunningBroker): Promise<string[]> {
  await using kafka = new Kafka({ bootstrapServers: broker.bootstrap, logger: silentLogger });
  using wire = await WireConnection.open(broker);
  const session: Session = { kafka, wire, lines: [] };
  for (const level of [31, 32, 33]) await probeMetadataVersion(session, level);
  await apiVersions(session);
  await groupRequests(session);
  await decompressedLimit(session);
  return session.lines;
}

async function probeMetadataVersion({ kafka, wire, lines }: Session, level: number): Promise<void> {
  const admin = kafka.admin();
  const name = "metadata.version";
  await admin.updateFeatures([{ name, level, type: "upgrade" }]);
  const downgrade = [{ name, level: level - 1, type: "safe-downgrade" }] as const;
  lines.push(
    `downgrade of ${level}: ${await outcomeOf(admin.updateFeatures(downgrade, { validateOnly: true }))}`,
  );
  const { patternType: resourcePatternType, ...acl } = writeOrders;
  const creations = ["", ...fixedHosts].map((host) => ({ ...acl, resourcePatternType, host }));
  const { results } = await wire.response(adminCalls.createAcls, 3, { creations });
  for (const [index, { errorCode, errorMessage }] of results.entries()) {
    lines.push(`${creations[index]!.host} at ${level}: ${errorByCode(errorCode)} ${errorMessage}`);
  }
  for (const id of [1, 7]) {
    lines.push(`controller ${id} at ${level}: ${await outcomeOf(admin.unregisterController(id))}`);
  }
}

async function apiVersions({ kafka, wire, lines }: Session): Promise<void> {
  const { clusterId: ownClusterId } = await kafka.admin().describeCluster();
  const software = { clientSoftwareName: "naru", clientSoftwareVersion: "1" };
  const { apiKeys } = await wire.response(calls.apiVersions, 5, software);
  for (const { key, name } of newerApis) {
    const range = apiKeys.find(({ apiKey }) => apiKey === key);
    lines.push(`${name}: ${range?.minVersion}-${range?.maxVersion}`);
  }
  for (const [label, clusterId] of [
    ["own", ownClusterId],
    ["other", "other"],
    ["no", null],
  ] as const) {
    for (const nodeId of [-1, 1, 2]) {
      const request = { ...software, clusterId: clusterId ?? null, nodeId };
      const { errorCode } = await wire.response(calls.apiVersions, 5, request);
      lines.push(`${label} cluster id, node ${nodeId}: ${errorByCode(errorCode)}`);
    }
  }
}

async function groupRequests({ kafka, wire, lines }: Session): Promise<void> {
  const admin = kafka.admin();
  await admin.createTopic({ name: "events" });
  await admin.alterConsumerGroupOffsets("idle", [{ topic: "events", partition: 0, offset: 0 }]);
  const { topics } = await wire.response(calls.metadata, 12, { topics: [{ name: "events" }] });
  const join = { groupId: "live", memberId: "m", memberEpoch: 0, rebalanceTimeoutMs: 30_000 };
  const subscription = { subscribedTopicNames: ["events"], topicPartitions: [] };
  await wire.response(groupCalls.heartbeat, 1, { ...join, ...subscription });
  const transactionalId = "t";
  await wire.response(calls.findCoordinator, 2, { key: transactionalId, keyType: 1 });
  const { producerId, producerEpoch } = await until("a producer id", WAIT_MS, async () => {
    const request = { transactionalId, transactionTimeoutMs: WAIT_MS };
    const response = await wire.response(calls.initProducerId, 5, request);
    return response.errorCode === 0 ? response : undefined;
  });
  const partitions = [0, 1].map((partitionIndex) => ({
    partitionIndex,
    committedOffset: 1,
    committedMetadata: null,
  }));
  for (const [groupId, generationId] of [
    ["missing", 1],
    ["live", 99],
    ["new", -1],
  ] as const) {
    const response = await wire.response(transactionCalls.commitOffsets, 6, {
      transactionalId,
      producerId,
      producerEpoch,
      groupId,
      generationId,
      memberId: generationId < 0 ? "" : "m",
      topics: [ONE_UUID, topics[0]!.topicId].map((topicId) => ({ topicId, partitions })),
    });
    const errors = response.topics.flatMap(({ topicId, partitions: results }) =>
      results.map(
        (each) => `${topicId === ONE_UUID} ${each.partitionIndex} ${errorByCode(each.errorCode)}`,
      ),
    );
    lines.push(`commit to ${groupId}: ${errors.toSorted().join()}`);
  }
  for (const groupId of ["idle", "live", "missing"]) {
    const { results } = await wire.response(groupCalls.delete, 3, { groupsNames: [groupId] });
    lines.push(
      `delete ${groupId}: ${errorByCode(results[0]!.errorCode)} ${results[0]!.errorMessage}`,
    );
  }
}

async function outcomeOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => "NONE",
    (error: Error & { code: string }) => `${error.code} ${error.message}`,
  );
}

async function decompressedLimit({ kafka, lines }: Session): Promise<void> {
  const topic = "limited";
  await kafka
    .admin()
    .createTopic({ name: topic, configs: { "max.decompressed.message.bytes": "1000" } });
  for (const compressionType of ["none", "gzip", "zstd"] as const) {
    const producer = kafka.producer({ compressionType });
    // A record with a value of 993 bytes has a body of 1000 bytes.
    for (const size of [993, 994]) {
      const outcome = await outcomeOf(producer.send({ topic, value: "x".repeat(size) }));
      // Only Naru adds a message to the error.
      lines.push(`${compressionType} ${size}: ${outcome.split(" ")[0]}`);
    }
  }
}
