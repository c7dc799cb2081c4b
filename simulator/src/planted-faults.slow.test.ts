// Goal: the checkers detect real bugs, so a run without findings is meaningful.
// Method: inject each bug by replacing a broker method, and run seeds until the intended checker
// reports it. To save time, the nemesis uses only faults that can expose the bug. NARU_ALL_FAULTS=1
// removes that restriction.
import assert from "node:assert/strict";
import { describe, test, type TestContext } from "node:test";
import { large } from "@naru/harness/test-size";
import { controllerCalls } from "../../packages/broker/src/controller/controller-calls.ts";
import { EmbeddedController } from "../../packages/broker/src/controller/embedded-controller.ts";
import { JournalFile } from "../../packages/broker/src/log/journal/journal-file.ts";
import { Log } from "../../packages/broker/src/log/log.ts";
import { SavedRecords } from "../../packages/broker/src/log/saved-records.ts";
import { LOST_DIRECTORY } from "../../packages/broker/src/metadata/partition-image.ts";
import {
  InSyncReplicas,
  type FollowerFetch,
} from "../../packages/broker/src/partition/in-sync-replicas.ts";
import { Partition } from "../../packages/broker/src/partition/partition.ts";
import { ReplicaFetchers } from "../../packages/broker/src/replication/replica-fetchers.ts";
import { BrokerLifecycle } from "../../packages/broker/src/server/broker-lifecycle.ts";
import { ClusterShareState } from "../../packages/broker/src/server/share/cluster-share-state.ts";
import { SharePartitionState } from "../../packages/broker/src/share-partition/share-partition-state.ts";
import { ProducerBatch } from "../../packages/client/src/producer/producer-batch.ts";
import { BrokerConnection } from "../../packages/connection/src/broker-connection.ts";
import { SimulatedDiskFile } from "../../packages/runtime/src/simulated/simulated-disk-file.ts";
import { simulateCluster } from "./cluster-simulation.ts";
import { plant } from "./plant.fixture.ts";

const SEEDS = 300;
const SHARE_GROUP = { firstSeed: 3, hasShareGroup: true };
const LOSS = /unsafe replica|lost write|inconsistent offset|taken back/;

async function assertFound(
  context: TestContext,
  expected: RegExp,
  showing: RegExp | undefined,
  { firstSeed = 1, hasShareGroup = false } = {},
): Promise<void> {
  const faults = process.env["NARU_ALL_FAULTS"] === undefined ? showing : undefined;
  for (let seed = firstSeed; seed < firstSeed + SEEDS; seed += 1) {
    const { findings } = await simulateCluster({ seed, faults, hasShareGroup });
    const finding = findings.find((each) => expected.test(each));
    if (finding !== undefined) return context.diagnostic(`seed ${seed}: ${finding}`);
  }
  assert.fail(`${SEEDS} seeds did not find it.`);
}

describe("the simulator detects an injected bug", () => {
  test("a leader acknowledges before its followers have the records", async (context) => {
    plant(context, [InSyncReplicas.prototype, "highWatermarkLimit"], () => (own) => own);
    await assertFound(context, LOSS, /slow disk/);
  });

  test("a producer reports every failed record as not written", large, async (context) => {
    plant(context, [ProducerBatch.prototype, "mayHaveBeenWritten"], () => false);
    await assertFound(context, /denied write/, undefined, { firstSeed: 2 });
  });

  test("a follower truncates to its high watermark", large, async (context) => {
    plant(context, [ReplicaFetchers.prototype, "release"], (_, release) => async (partition) => {
      await release(partition);
      if (partition.isFollower) await partition.log.truncateTo(partition.highWatermark);
    });
    await assertFound(context, LOSS, /slow disk|^kill/);
  });

  test("a follower counts unsynced records as replicated", large, async (context) => {
    plant(context, [Partition.prototype, "meetsFlushPolicy"], ({ log }, meetsFlushPolicy) => {
      if (!meetsFlushPolicy) log.requestSync(() => {});
      return true;
    });
    await assertFound(context, LOSS, /slow disk/);
  });

  test("a leader counts its own unsynced records as replicated", async (context) => {
    plant(context, [Partition.prototype, "effectiveEndOffset"], ({ log }) => log.writtenEndOffset);
    await assertFound(context, LOSS, /slow disk/);
  });

  test("a broker acknowledges before the journal is synced", large, async (context) => {
    plant(context, [JournalFile.prototype, "sync"], (_, sync) => async () => {
      sync().catch(() => {});
    });
    await assertFound(context, LOSS, /slow disk|power cut/);
  });

  test("recovery skips rewriting bytes that are still readable", large, async (context) => {
    plant(
      context,
      [SimulatedDiskFile.prototype, "writeAt"],
      (file, writeAt) => (bytes, position) => {
        const found = Buffer.alloc(bytes.length);
        file.readAt(found, position);
        if (!file.path.includes("numbers") || !found.equals(bytes)) writeAt(bytes, position);
      },
    );
    await assertFound(context, LOSS, /failed sync/);
  });

  test("a follower rejoins the ISR based on a stale fetch", large, async (context) => {
    const lastFetches = new WeakMap<InSyncReplicas, FollowerFetch[]>();
    plant(
      context,
      [InSyncReplicas.prototype, "recordFetch"],
      (replicas, fetched) => (fetch, end) => {
        const others = lastFetches
          .get(replicas)
          ?.filter((each) => each.replicaId !== fetch.replicaId);
        lastFetches.set(replicas, [...(others ?? []), fetch]);
        fetched(fetch, end);
      },
    );
    plant(context, [InSyncReplicas.prototype, "evaluate"], (replicas, change) => (view) => {
      const { nowMs } = view;
      for (const fetch of lastFetches.get(replicas) ?? []) {
        if (!replicas.highWatermarkWaitsFor(fetch.replicaId))
          replicas.recordFetch({ ...fetch, nowMs, receivedMs: nowMs }, fetch.offset);
      }
      return change(view);
    });
    await assertFound(context, /rejoin without a fetch/, /replication path/);
  });

  test("the heartbeat request timeout exceeds the session timeout", async (context) => {
    plant(
      context,
      [BrokerConnection.prototype, "request"],
      (_, request) => (call, draft, options) =>
        request(call, draft, call.api.name === "BrokerHeartbeat" ? { timeoutMs: 30_000 } : options),
    );
    await assertFound(context, /needless fencing/, /silent/);
  });

  test(
    "a replica joins the ISR based on its offset from before a disk replacement",
    large,
    async (context) => {
      const reached = new WeakMap<InSyncReplicas, number[]>();
      plant(
        context,
        [InSyncReplicas.prototype, "recordFetch"],
        (replicas, fetched) => (fetch, end) => {
          const offsets = reached.get(replicas) ?? [];
          reached.set(replicas, offsets);
          // Only a broker with a new disk fetches from offset 0 again.
          const offset = fetch.offset === 0 ? (offsets[fetch.replicaId] ?? 0) : fetch.offset;
          offsets[fetch.replicaId] = offset;
          fetched({ ...fetch, offset }, end);
        },
      );
      await assertFound(context, LOSS, /disk replaced|reset/);
    },
  );

  test(
    "a replica joins the ISR before it reaches the start of the leader's epoch",
    large,
    async (context) => {
      plant(context, [InSyncReplicas.prototype, "applyMetadata"], (_, apply) => (image, epoch) => {
        apply(image, epoch && { ...epoch, startOffset: 0 });
      });
      await assertFound(context, LOSS, /two killed/);
    },
  );

  test("a reassignment completes before its new replicas are in sync", large, async (context) => {
    plant(
      context,
      [EmbeddedController.prototype, "request"],
      (controller, request) => async (call, draft) => {
        const response = await request(call, draft);
        const { topics, brokers } = controller.image;
        const { id: topicId = "", partitions = [] } = topics.byName("numbers") ?? {};
        for (const [
          partitionIndex,
          { adding, leader, isr, leaderEpoch, partitionEpoch },
        ] of partitions) {
          if (adding.length === 0) continue;
          const newIsr = [...new Set([...isr, ...adding])];
          await request(controllerCalls.alterPartition, {
            brokerId: leader,
            brokerEpoch: brokers.get(leader)?.epoch ?? -1,
            topics: [
              { topicId, partitions: [{ partitionIndex, leaderEpoch, partitionEpoch, newIsr }] },
            ],
          });
        }
        return response;
      },
    );
    await assertFound(context, LOSS, /./);
  });

  test("a coordinator responds before the high watermark covers its write", async (context) => {
    plant(context, [Partition.prototype, "append"], ({ topic }, append) => (request) => {
      append(topic === "__consumer_offsets" ? { ...request, requiredAcks: 1 } : request);
    });
    await assertFound(context, /lost commit|eos copy/, /cut off/);
  });

  test("a released share record is archived", large, async (context) => {
    plant(
      context,
      [SharePartitionState.prototype, "acknowledge"],
      (_, acknowledge) => (ranges, sender) =>
        acknowledge(
          ranges.map((range) => (range.type === "release" ? { ...range, type: "reject" } : range)),
          sender,
        ),
    );
    await assertFound(context, /unfinished record: .* was dropped/, /^kill/, SHARE_GROUP);
  });

  test(
    "an acknowledgement is confirmed without its state batches being stored",
    large,
    async (context) => {
      plant(
        context,
        [ClusterShareState.prototype, "write"],
        (_, write) => (key, update) => write(key, { ...update, stateBatches: [] }),
      );
      await assertFound(context, /redelivery/, /^kill/, SHARE_GROUP);
    },
  );

  test("record locks expire early", large, async (context) => {
    plant(context, [SharePartitionState.prototype, "nextExpiryMs"], (_, atMs) => atMs - 14_500);
    plant(
      context,
      [SharePartitionState.prototype, "expireLocks"],
      (_, expire) => (nowMs) => expire(nowMs + 14_500),
    );
    await assertFound(context, /double lock/, /^kill/, SHARE_GROUP);
  });

  test("a damaged broker registers as if its logs were complete", async (context) => {
    plant(
      context,
      [BrokerLifecycle.prototype, "assignReplicas"],
      (_, assign) => (id, replicas) => assign(id, id === LOST_DIRECTORY ? [] : replicas),
    );
    plant(
      context,
      [EmbeddedController.prototype, "request"],
      (controller, request) => (call, draft) => {
        if (call.api.name !== "BrokerRegistration") return request(call, draft);
        const { brokerId } = draft as { brokerId: number };
        return request(call, {
          ...draft,
          previousBrokerEpoch: controller.image.brokers.get(brokerId)?.epoch ?? -1,
        });
      },
    );
    await assertFound(context, LOSS, /directory lost|segment/);
  });

  test("a follower discards committed records", large, async (context) => {
    plant(context, [SavedRecords.prototype, "saveTail"], () => async () => undefined);
    const { findings } = await simulateCluster({ seed: 29 });
    assert.match(findings.join(), /neither in the log nor in a saved file/);
  });

  test("tombstones expire while a replica is offline", large, async (context) => {
    context.mock.setter(Log.prototype, "keepsTombstones", () => {});
    // Few seeds expose this bug, and each takes seconds. The search starts at one that does.
    await assertFound(context, /replicas differ/, /away for days|reset/, { firstSeed: 65 });
  });

  test("a broker is removed from the ELR after a power loss", large, async (context) => {
    plant(
      context,
      [EmbeddedController.prototype, "request"],
      (_, request) => (call, draft) =>
        request(
          call,
          call.api.name === "BrokerRegistration" ? { ...draft, previousBrokerEpoch: -1 } : draft,
        ),
    );
    await assertFound(context, /unavailable/, /reset/);
  });
});
