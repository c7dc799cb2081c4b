// Goal: a partition starts and resumes according to Kafka's auto.offset.reset, unless the
// application seeks in the meantime.
// Method: a scripted leader whose log has the offsets 10 to 49, and takes 5 ms for each lookup.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, codeOf, ProtocolError, type ErrorName } from "@naru/protocol";
import {
  decodeListOffsetsRequest,
  encodeListOffsetsResponse,
} from "@naru/protocol/messages/list-offsets";
import { intervalsOf, script, ScriptedCluster } from "../scripted-broker.fixture.ts";
import { AssignedPartition } from "./assigned-partition.ts";
import { consumerSettings, type ConsumerSettings } from "./consumer-settings.ts";
import type { CommittedOffset } from "./group/committed-offsets.ts";
import { Positions } from "./positions.ts";

const HOUR_MS = 3_600_000;

async function start(settings: Partial<ConsumerSettings> = {}) {
  const cluster = await ScriptedCluster.start({ networkLatencyMsMax: 0 });
  const { clock } = cluster.sim;
  const hourAgoMs = clock.nowMs() - HOUR_MS;
  const leader = { error: "NONE" as ErrorName };
  /** The last stable offset is 40. Only partition 0 has a record from the last hour, at 30. */
  const offsetAt = (timestamp: number, partition: number, isolationLevel: number): number => {
    if (timestamp === -2) return 10;
    if (timestamp === -1) return isolationLevel === 1 ? 40 : 50;
    return timestamp <= hourAgoMs + 100 && partition === 0 ? 30 : -1;
  };
  cluster.on(
    apis.ListOffsets,
    script(decodeListOffsetsRequest, encodeListOffsetsResponse, async (request) => {
      await clock.after(5);
      const topics = request.topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, timestamp }) => ({
          partitionIndex,
          errorCode: codeOf(leader.error),
          offset: offsetAt(timestamp, partitionIndex, request.isolationLevel),
          leaderEpoch: 3,
        })),
      }));
      return { topics };
    }),
  );
  cluster.topics.set("t", { leaders: [1, 1] });
  const client = cluster.client();
  await cluster.run(client.refresh(["t"]));
  const group = {
    offsets: [] as CommittedOffset[],
    errors: [] as Error[],
    fetchesMs: [] as number[],
  };
  const errors: ProtocolError[] = [];
  const events = { changeCount: 0 };
  const positions = new Positions({
    cluster: client,
    settings: {
      ...consumerSettings({ autoOffsetReset: "latest", isolationLevel: "read_uncommitted" }),
      ...settings,
    },
    async committed() {
      group.fetchesMs.push(cluster.nowMs);
      await Promise.resolve();
      if (group.errors.length > 0) throw group.errors.shift()!;
      return group.offsets;
    },
    onChange: () => (events.changeCount += 1),
    onError: (error) => errors.push(error as ProtocolError),
  });
  const a = new AssignedPartition({ topic: "t", partition: 0 });
  const b = new AssignedPartition({ topic: "t", partition: 1 });
  a.fetchedView = client.metadata.partition("t", 0);
  const find = (): Promise<void> => cluster.run(positions.find([a, b]));
  const outOfRange = (offset: number): Promise<void> => {
    a.seek(offset);
    positions.resetOutOfRange(a);
    return cluster.pass(100);
  };
  return { cluster, leader, group, errors, events, positions, a, b, find, outOfRange };
}

const committed = { topic: "t", partition: 0, offset: 20, leaderEpoch: 2, metadata: "note" };

test("a partition starts at its committed offset, with its leader epoch and metadata", async () => {
  const { cluster, group, events, a, b, find } = await start({ autoOffsetReset: "none" });
  group.offsets = [{ ...committed, partition: 7 }, committed, { ...committed, partition: 1 }];
  await find();
  assert.deepEqual([a.position, a.committed, a.fetchEpoch, a.metadata], [20, 20, 2, "note"]);
  await find();
  assert.deepEqual([b.position, group.fetchesMs.length, events.changeCount], [20, 1, 3]);
  assert.deepEqual([a.retryAtMs, cluster.countOf(apis.ListOffsets)], [0, 0]);
});

test("without a committed offset, a partition starts according to auto.offset.reset", async () => {
  for (const [settings, expected, lookupCount] of [
    [{ autoOffsetReset: "earliest" }, [10, 10], 1],
    [{ autoOffsetReset: "latest" }, [50, 50], 1],
    [{ autoOffsetReset: "latest", isolationLevel: "read_committed" }, [40, 40], 1],
    [{ autoOffsetReset: "latest", earliestTopics: new Set(["t"]) }, [10, 10], 1],
    [{ autoOffsetReset: "latest", earliestTopics: new Set(["other"]) }, [50, 50], 1],
    [{ autoOffsetReset: { agoMs: HOUR_MS } }, [30, 50], 2],
  ] as const) {
    const { cluster, a, b, errors, find } = await start(settings);
    await find();
    assert.deepEqual([a.position, b.position], expected);
    assert.deepEqual([a.fetchEpoch, a.committed, errors], [3, -1, []]);
    assert.equal(cluster.countOf(apis.ListOffsets), lookupCount);
  }
});

test("with auto.offset.reset none, a partition without a committed offset reports an error", async () => {
  const { group, errors, a, b, find } = await start({ autoOffsetReset: "none" });
  group.offsets = [committed];
  await find();
  assert.deepEqual([a.retryAtMs, b.retryAtMs, b.hasPosition], [0, Infinity, false]);
  assert.deepEqual(
    errors.map(({ code, partition }) => [code, partition]),
    [["OFFSET_OUT_OF_RANGE", 1]],
  );
  assert.match(errors[0]!.message, /^t-1: has no committed offset, and autoOffsetReset is none/);
});

test("a seek during an offset lookup takes precedence, and the lookup is not started twice", async () => {
  const { cluster, group, a, b, positions, find } = await start();
  group.offsets = [committed];
  const found = positions.find([a, b]);
  a.seek(11);
  await cluster.pass(1);
  await find();
  b.seek(12);
  await cluster.run(found);
  assert.deepEqual([a.position, a.committed, b.position, group.fetchesMs.length], [11, -1, 12, 1]);
});

test("a failed offset lookup is retried after retry.backoff.ms, except for a removed partition", async () => {
  const { cluster, group, errors, a, b, find } = await start({ retryBackoffMs: 70 });
  group.errors.push(new ProtocolError("UNSTABLE_OFFSET_COMMIT"));
  await find();
  b.isGone = true;
  await cluster.pass(100);
  assert.deepEqual(
    [intervalsOf(group.fetchesMs), a.position, b.position, errors],
    [[70], 50, -1, []],
  );
});

test("a permanent failure is reported, and suspends only the partitions without a position", async () => {
  const { cluster, leader, group, errors, events, a, b, find } = await start();
  group.offsets = [committed];
  leader.error = "TOPIC_AUTHORIZATION_FAILED";
  await find();
  await cluster.pass(1_000);
  assert.deepEqual([a.retryAtMs, b.retryAtMs, events.changeCount], [0, Infinity, 2]);
  assert.deepEqual(
    errors.map(({ code }) => code),
    [leader.error],
  );
  leader.error = "NONE";
  await find();
  assert.deepEqual([b.position, b.retryAtMs], [50, 0]);
});

test("an offset below the log start resumes there, and any other follows auto.offset.reset", async () => {
  for (const [settings, offset, expected] of [
    [{ autoOffsetReset: "earliest" }, 60, 10],
    [{ autoOffsetReset: "earliest" }, 10, 10],
    [{ autoOffsetReset: "latest" }, 5, 10],
    [{ autoOffsetReset: { agoMs: 1 } }, 5, 10],
    [{ autoOffsetReset: { agoMs: HOUR_MS } }, 60, 30],
    [{ autoOffsetReset: { agoMs: 1 } }, 60, 50],
    [{ autoOffsetReset: "latest" }, 60, 50],
    [{ autoOffsetReset: "latest", isolationLevel: "read_committed" }, 60, 40],
  ] as const) {
    const { cluster, a, outOfRange } = await start(settings);
    await outOfRange(offset);
    assert.deepEqual([a.position, a.done, a.fetchEpoch], [expected, expected, 3]);
    const warning = `t-0: offset ${offset} is out of range. Resetting to offset ${expected}.`;
    const isLatest = settings.autoOffsetReset === "latest" && offset > expected;
    const skipped = " auto.offset.reset is latest, so any records before that offset are skipped.";
    assert.deepEqual(cluster.warnings, [isLatest ? warning + skipped : warning]);
  }
});

test("with auto.offset.reset none, an offset out of range is an error and not a warning", async () => {
  const { cluster, errors, a, outOfRange } = await start({ autoOffsetReset: "none" });
  await outOfRange(5);
  assert.deepEqual([a.position, a.retryAtMs, cluster.warnings], [5, Infinity, []]);
  assert.match(errors[0]!.message, /^t-0: offset 5 is out of range, and autoOffsetReset is none/);
});

test("a seek takes precedence over an out-of-range lookup, which runs once", async () => {
  const { cluster, positions, a } = await start({});
  a.seek(5);
  positions.resetOutOfRange(a);
  positions.resetOutOfRange(a);
  await cluster.pass(1);
  a.seek(25);
  await cluster.pass(100);
  assert.deepEqual([a.position, cluster.countOf(apis.ListOffsets), cluster.warnings], [25, 1, []]);
});

test("the lookup for an out-of-range offset stops after default.api.timeout.ms", async () => {
  const rig = await start({ defaultApiTimeoutMs: 1 });
  rig.leader.error = "OFFSET_NOT_AVAILABLE";
  await rig.outOfRange(5);
  assert.deepEqual([rig.a.position, rig.events.changeCount, rig.errors], [5, 1, []]);
});
