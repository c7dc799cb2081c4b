import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { batchesIn, readRecords } from "@naru/protocol";
import { startNaru } from "@naru/harness/brokers/naru";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import { WireConnection } from "@naru/harness/wire/connection";
import { createTopic } from "@naru/harness/wire/topic";
import type { Suite, SuiteContext } from "../runner/suite.ts";

const TOPIC = "orders";
const PARTITIONS = 200;
const GROUPS = ["emails", "invoices", "parcels", "reports", "search"];
const KEYS = PARTITIONS * GROUPS.length;
const ROUNDS = 1_000_000 / KEYS;
const SEGMENT_BYTES = 10 * 1024 * 1024;
const COMMIT_VERSION = 8;
const FETCH_VERSION = 7;
const FIND_VERSION = 3;
const READY_LIMIT_MS = 30_000;
const CLEANING_LIMIT_MS = 60_000;
/**
 * Ten times the load time on a small, busy machine. It detects only order-of-magnitude regressions.
 */
const LOAD_MS_MAX = 10_000;

const settings = {
  "offsets.topic.num.partitions": "1",
  "offsets.topic.segment.bytes": String(SEGMENT_BYTES),
  "log.cleaner.backoff.ms": "500",
  "log.cleaner.min.cleanable.ratio": "0.01",
  "log.initial.task.delay.ms": "500",
};

/** Checks the load time of a million offset commits, and the result of compacting them. */
export const groupLoad: Suite = {
  name: "group-load",
  about: "a million offset commits are loaded, compacted and loaded again",
  targets: ["naru"],
  needs: [],
  limitMs: 240_000,
  checkLimitMs: 120_000,
  async run(context) {
    const dataDir = path.join(context.directory, "data");
    const start = (isCleaning: boolean): Promise<RunningBroker> =>
      startNaru({
        directory: dataDir,
        settings: { ...settings, "log.cleaner.enable": `${isCleaning}` },
      });
    await context.check("a million commits of five groups are accepted", async () => {
      await using broker = await start(false);
      await commitAll(broker);
      await broker.stop();
    });
    await checkLoads(context, dataDir, start);
  },
};

async function commitAll(broker: RunningBroker): Promise<void> {
  using connection = await WireConnection.open(broker);
  await createTopic(connection, TOPIC, { partitions: PARTITIONS });
  await Promise.all(
    GROUPS.map(async (groupId) => {
      using loadConnection = await WireConnection.open(broker);
      await until(`a commit of ${groupId}`, READY_LIMIT_MS, async () => {
        // The first request for a coordinator creates the offsets topic.
        await loadConnection.response(calls.findCoordinator, FIND_VERSION, { key: groupId });
        return commit(loadConnection, groupId, 1);
      });
      for (let round = 2; round <= ROUNDS; round += 1) {
        assert.ok(await commit(loadConnection, groupId, round), `${groupId} in round ${round}`);
      }
    }),
  );
}

/** Commits an offset for every partition as a standalone consumer. Returns true on success. */
async function commit(
  connection: WireConnection,
  groupId: string,
  offset: number,
): Promise<true | undefined> {
  const partitions = Array.from({ length: PARTITIONS }, (_, partitionIndex) => ({
    partitionIndex,
    committedOffset: offset,
    committedMetadata: "",
  }));
  const request = { groupId, memberId: "", topics: [{ name: TOPIC, partitions }] };
  const { topics } = await connection.response(calls.offsetCommit, COMMIT_VERSION, request);
  return topics[0]!.partitions.every(({ errorCode }) => errorCode === 0) ? true : undefined;
}

async function checkLoads(
  { check, note }: SuiteContext,
  dataDir: string,
  start: (isCleaning: boolean) => Promise<RunningBroker>,
): Promise<void> {
  const directory = path.join(dataDir, "__consumer_offsets-0");
  await check("a restart loads the latest offsets", async () => {
    await using broker = await start(false);
    const { records, ms } = await untilLoaded(broker);
    note(`${records} records of ${megabytes(directory)} MB were loaded in ${ms} ms.`);
    assert.ok(records >= KEYS * ROUNDS);
    await broker.stop();
  });
  await check("after compaction, closed segments hold one record per key", async () => {
    await using broker = await start(true);
    await untilLoaded(broker);
    await until("the cleaner", CLEANING_LIMIT_MS, () => {
      const file = path.join(dataDir, "cleaner-offset-checkpoint");
      const text = fs.existsSync(file) ? fs.readFileSync(file, "utf8") : "";
      const cleaned = /^__consumer_offsets 0 (\d+)$/m.exec(text)?.[1];
      const active = segmentsIn(directory).at(-1)!;
      return Number(cleaned ?? 0) >= Number.parseInt(active, 10) ? true : undefined;
    });
    await broker.stop();
    const keys = segmentsIn(directory)
      .slice(0, -1)
      .flatMap((name) => keysIn(path.join(directory, name)));
    assert.equal(new Set(keys).size, keys.length);
    assert.equal(keys.length, KEYS);
  });
  await check("the compacted log loads in bounded time, with the same offsets", async () => {
    await using broker = await start(true);
    const { records, ms } = await untilLoaded(broker);
    note(`${records} records of ${megabytes(directory)} MB were loaded in ${ms} ms.`);
    const active = keysIn(path.join(directory, segmentsIn(directory).at(-1)!)).length;
    assert.ok(records <= KEYS + active, `${records} records, expected ${KEYS} and ${active}`);
    assert.ok(ms <= LOAD_MS_MAX, `${ms} ms, expected at most ${LOAD_MS_MAX}`);
  });
}

/** Waits until every group has its final offsets, and returns the load statistics from the log. */
async function untilLoaded(broker: RunningBroker): Promise<{ records: number; ms: number }> {
  using connection = await WireConnection.open(broker);
  const partitionIndexes = Array.from({ length: PARTITIONS }, (_, index) => index);
  for (const groupId of GROUPS) {
    const request = { groupId, topics: [{ name: TOPIC, partitionIndexes }] };
    const offsets = await until(`the offsets of ${groupId}`, READY_LIMIT_MS, async () => {
      const response = await connection.response(calls.offsetFetch, FETCH_VERSION, request);
      if (response.errorCode !== 0) return undefined;
      return response.topics[0]!.partitions.map(({ committedOffset }) => committedOffset);
    });
    assert.deepEqual(
      offsets,
      partitionIndexes.map(() => ROUNDS),
    );
  }
  const match = /__consumer_offsets-0: loaded (\d+) records in (\d+) ms/.exec(broker.output());
  assert.ok(match !== null, "the broker says how long it loaded");
  return { records: Number(match[1]), ms: Number(match[2]) };
}

function segmentsIn(directory: string): string[] {
  return fs
    .readdirSync(directory)
    .filter((name) => name.endsWith(".log"))
    .toSorted();
}

function keysIn(file: string): string[] {
  const keys: string[] = [];
  for (const batch of batchesIn(fs.readFileSync(file))) {
    if (batch.isControl) continue;
    for (const { key } of readRecords(batch)) keys.push(Buffer.from(key!).toString("latin1"));
  }
  return keys;
}

function megabytes(directory: string): number {
  const bytes = segmentsIn(directory).map((name) => fs.statSync(path.join(directory, name)).size);
  return Math.round(bytes.reduce((sum, each) => sum + each, 0) / 1_000_000);
}
