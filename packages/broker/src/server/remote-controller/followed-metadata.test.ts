// A scripted leader stands in for Apache Kafka's, which the quorum-rebuild suite uses.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import type { FetchRequest } from "@naru/protocol/messages/fetch";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { DiskWatch } from "../disk-watch.ts";
import { batchesOf, writeLog } from "../metadata-log/logs.fixture.ts";
import { defaultMetadataLogConfig as config } from "../metadata-log/metadata-snapshots.ts";
import type { ControllerAddress } from "./controller-address.ts";
import { FollowedMetadata } from "./followed-metadata.ts";
import { MetadataCopy } from "./metadata-copy.ts";

const directory = "/data/__cluster_metadata-1";
const NONE = { endOffset: -1, epoch: -1 };

/**
 * Responds like Kafka's `validateOffsetAndEpoch`. Each digit of `log` is the epoch of one record.
 */
function respond(log: string, snapshot: typeof NONE, { topics }: FetchRequest) {
  const { fetchOffset, lastFetchedEpoch: epoch } = topics[0]!.partitions[0]!;
  const empty = {
    errorCode: 0,
    highWatermark: log.length,
    records: null,
    snapshotId: NONE,
    divergingEpoch: NONE,
  };
  if (epoch < snapshot.epoch) return { ...empty, snapshotId: snapshot };
  if (fetchOffset > log.lastIndexOf(String(epoch)) + 1)
    return { ...empty, divergingEpoch: { epoch: 1 } };
  return { ...empty, records: Buffer.concat(batchesOf(log).slice(fetchOffset)) };
}

/** Follows a leader with a copy of five records in epoch 1. */
async function follow(log: string, { snapshot = NONE, isFromKafka = false } = {}) {
  const runtime = simulatedRuntime({ seed: 1 });
  const { disk, clock } = runtime;
  const connection = {
    versions: new Set([apis.Vote.key]),
    close() {},
    async request(_call: unknown, request: FetchRequest) {
      await clock.after(100);
      return { errorCode: 0, responses: [{ partitions: [respond(log, snapshot, request)] }] };
    },
  };
  const address = {
    connect: async () => connection,
    confirmLeader() {},
    invalidateLeader() {},
    async updateVoters() {},
    backOff() {},
  } as unknown as ControllerAddress;
  const copy = new MetadataCopy({ runtime, logger: silentLogger, directory, config });
  let failure = "";
  const onFailure = (error: unknown) => void (failure = String(error));
  const metadata = new FollowedMetadata({
    runtime,
    logger: silentLogger,
    address,
    copy,
    diskWatch: new DiskWatch(clock),
    onFailure,
    replicaId: -1,
    authorizer: "",
    clusterId: "a",
  });

  await runtime.run(async () => {
    await writeLog(disk, directory, batchesOf("11111"));
    if (isFromKafka) disk.open(`${directory}/quorum-state`, { mode: "new" }).close();
    await metadata.start();
    await clock.after(1_000);
    await copy.open({ wasClean: true });
    await metadata.close();
  });
  const segments = disk
    .list("/data")
    .map(({ name }) => Buffer.concat(disk.syncedFiles(`/data/${name}`, /\.log$/)));
  return { failure, segments, copy };
}

const bytesOf = (log: string) => Buffer.concat(batchesOf(log));

for (const [name, log, snapshot] of [
  ["a shorter log", "112", NONE],
  ["a log that lacks only the last record", "1111222", NONE],
  ["an earlier snapshot of another history", "1122", { endOffset: 4, epoch: 2 }],
  ["a later snapshot of another history", "11222222", { endOffset: 7, epoch: 2 }],
] as const) {
  test(`the broker stops and keeps its copy if the leader has ${name}`, async () => {
    const { failure, segments } = await follow(log, { snapshot });
    assert.match(failure, /lost committed metadata.*naru quorum rebuild/);
    assert.deepEqual(segments, [bytesOf("11111")]);
  });
}

test("a copy in which Apache Kafka left uncommitted records is set aside and fetched again", async () => {
  const { failure, segments } = await follow("1112", { isFromKafka: true });
  assert.deepEqual([failure, segments], ["", [bytesOf("1112"), bytesOf("11111")]]);
});

test("a copy from Apache Kafka counts as committed once the leader has confirmed it", async () => {
  const { failure, segments, copy } = await follow("111112", { isFromKafka: true });
  assert.deepEqual([failure, segments, copy.mayHaveUncommitted], ["", [bytesOf("111112")], false]);
});
