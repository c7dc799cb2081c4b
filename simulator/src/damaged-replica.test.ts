// The last leader restarts first, with a damaged disk. No acknowledged record may be lost, and the
// partition must become available without an operator.
import assert from "node:assert/strict";
import { describe } from "node:test";
import type { Disk } from "@naru/runtime";
import { replaceFile } from "../../packages/broker/src/log/checkpoint-file.ts";
import {
  copyDirectory,
  removeDirectory,
  restoreDirectory,
  savedRecords,
  segmentsOf,
} from "./disk-damage.ts";
import { DAMAGE, ORDERS, ordersTest, type OrdersRig } from "./orders.fixture.ts";

const SEGMENTS = { "segment.ms": "1000" };

async function edit(disk: Disk, path: string, change: (bytes: Uint8Array) => Uint8Array) {
  await replaceFile(disk, path, change(disk.readWhole(path, 1_000_000)));
}

function flipLastByte(bytes: Uint8Array): Uint8Array {
  return bytes.with(bytes.length - 2, bytes.at(-2)! ^ 0xff);
}

function segment(disk: Disk, index: number): string {
  return segmentsOf(disk, "orders-0").at(index)!;
}

async function removeSegment(disk: Disk, index: number): Promise<void> {
  const prefix = segment(disk, index).slice(0, -"log".length);
  for (const path of copyDirectory(disk).keys())
    if (path.startsWith(prefix)) await disk.unlink(path);
}

const damages: Record<string, (disk: Disk) => Promise<void>> = {
  "a missing partition directory": (disk) => removeDirectory(disk, "orders-0"),
  "an empty data directory": (disk) => disk.removeFolder("/data"),
  "a missing directory without checkpoints": async (disk) => {
    await removeDirectory(disk, "orders-0");
    for (const { name } of disk.list("/data"))
      if (name.endsWith("checkpoint")) await disk.unlink(`/data/${name}`);
  },
  "a shortened last segment": (disk) =>
    edit(disk, segment(disk, -1), (bytes) => bytes.subarray(0, -9)),
  "an emptied last segment": (disk) => edit(disk, segment(disk, -1), () => new Uint8Array()),
  "a shortened old segment": (disk) =>
    edit(disk, segment(disk, 1), (bytes) => bytes.subarray(0, -9)),
  "a missing first segment": (disk) => removeSegment(disk, 0),
  "a missing middle segment": (disk) => removeSegment(disk, 1),
  "a missing last segment": (disk) => removeSegment(disk, -1),
  "a corrupt batch": async (disk) => {
    await edit(disk, segment(disk, -1), flipLastByte);
    await removeCleanMark(disk);
  },
  "a corrupt batch whose recovery point was lowered by hand": async (disk) => {
    await edit(disk, segment(disk, -1), flipLastByte);
    await edit(disk, "/data/recovery-point-offset-checkpoint", () =>
      Buffer.from("0\n1\norders 0 0\n"),
    );
    await removeCleanMark(disk);
  },
};

async function removeCleanMark(disk: Disk): Promise<void> {
  const path = "/data/.kafka_cleanshutdown";
  if (disk.stat(path) !== undefined) await disk.unlink(path);
}

async function assertRepaired(rig: OrdersRig): Promise<void> {
  await rig.start("b1");
  assert.equal(rig.leader, -1);
  assert.notDeepEqual(rig.logged(DAMAGE), []);
  await rig.start("b2", "b3");
  await rig.send(1);
  await rig.assertEverywhere();
  assert.deepEqual(rig.logged(/were committed/), []);
}

describe("no acknowledged record is lost despite", () => {
  for (const [name, damage] of Object.entries(damages)) {
    ordersTest(`${name} after a clean stop`, { topic: SEGMENTS }, async (rig) => {
      await rig.sendSegments(2, 2, 2);
      await rig.stop("b3", "b2", "b1");
      await damage(rig.cluster.disk("b1"));
      await assertRepaired(rig);
    });

    const topic = { ...SEGMENTS, "min.insync.replicas": "1" };
    ordersTest(`${name} after a kill, with min.insync.replicas=1`, { topic }, async (rig) => {
      await rig.sendSegments(2, 2, 2);
      // The log start offset is checkpointed once a minute.
      await rig.wait(name === "a missing first segment" ? 61_000 : 5_000);
      await rig.stop("b3", "b2");
      rig.cluster.kill("b1");
      await damage(rig.cluster.disk("b1"));
      await assertRepaired(rig);
    });
  }

  for (const hasElr of [true, false]) {
    const setup = { hasElr, topic: { "min.insync.replicas": hasElr ? "1" : "2" } };
    const setting = hasElr ? "with min.insync.replicas=1" : "without ELR";
    ordersTest(
      `a directory that is lost before any periodic checkpoint, ${setting}`,
      setup,
      async (rig) => {
        await rig.send(5);
        await rig.stop("b3", "b2");
        rig.cluster.kill("b1");
        await removeDirectory(rig.cluster.disk("b1"), "orders-0");
        await assertRepaired(rig);
      },
    );

    ordersTest(`a data directory from an older backup, ${setting}`, setup, async (rig) => {
      await rig.send(2);
      await rig.stop("b1");
      const backup = copyDirectory(rig.cluster.disk("b1"));
      await rig.start("b1");
      await rig.send(2);
      await rig.stop("b3", "b2", "b1");
      await restoreDirectory(rig.cluster.disk("b1"), backup);
      await assertRepaired(rig);
    });
  }

  const compacted = {
    ...SEGMENTS,
    "cleanup.policy": "compact",
    "min.compaction.lag.ms": "9999999",
  };
  ordersTest("a missing middle segment of a compacted log", { topic: compacted }, async (rig) => {
    await rig.sendSegments(2, 2, 2);
    await rig.stop("b3", "b2", "b1");
    const disk = rig.cluster.disk("b1");
    await disk.unlink(segment(disk, 1));
    await assertRepaired(rig);
  });

  for (const end of ["stop", "kill"] as const) {
    ordersTest(
      `an emptied segment of a compacted log, after a ${end}`,
      { topic: compacted },
      async (rig) => {
        await rig.sendSegments(2, 2, 2);
        await rig.wait();
        await rig.stop("b3", "b2");
        await rig.cluster[end]("b1");
        const disk = rig.cluster.disk("b1");
        await edit(disk, segment(disk, 1), () => new Uint8Array());
        await assertRepaired(rig);
      },
    );
  }

  ordersTest(
    "a corrupt batch that startup does not read, once the operator removes the directory",
    {},
    async (rig) => {
      await rig.send(3);
      await rig.stop("b3", "b2", "b1");
      const disk = rig.cluster.disk("b1");
      await edit(disk, segment(disk, -1), flipLastByte);
      await rig.start("b1", "b2", "b3");
      await assert.rejects(rig.values(), /CRC|corrupt/i);
      await rig.stop("b1");
      await removeDirectory(disk, "orders-0");
      await rig.start("b1");
      await rig.assertEverywhere();
    },
  );

  ordersTest("a broker that is unregistered and returns empty", {}, async (rig) => {
    await rig.send(2);
    await rig.stop("b3", "b2", "b1");
    await rig.start("b3");
    await rig.kafka.admin().unregisterBroker(1);
    rig.cluster.replaceDisk("b1");
    await assertRepaired(rig);
  });

  ordersTest(
    "a damaged broker that loses power at any point during startup",
    { seed: 2 },
    async (rig) => {
      await rig.send(3);
      await rig.stop("b3", "b2", "b1");
      await removeDirectory(rig.cluster.disk("b1"), "orders-0");
      for (let ms = 0; ms < 4_000; ms += 100) {
        rig.cluster.start("b1").catch(() => {});
        await rig.wait(ms);
        rig.cluster.losePower("b1");
        assert.equal(rig.leader, -1);
      }
      await assertRepaired(rig);
    },
  );
});

describe("situations from public bug reports", () => {
  // KAFKA-19289
  ordersTest(
    "a leader whose disk turns read-only stops, and another takes over",
    {},
    async (rig) => {
      await rig.send(1);
      rig.cluster
        .disk("b1")
        .failAt(({ kind }) => ["append", "open", "rename"].includes(kind), "EROFS");
      await rig.send(1);
      assert.equal(rig.cluster.isUp("b1"), false);
      assert.deepEqual(await rig.values(), rig.acknowledged);
    },
  );

  // linkedin/kafka#395, bitnami/bitnami-docker-kafka#34
  ordersTest(
    "zeroed checkpoints, indexes and snapshots are not reported as damage",
    { topic: SEGMENTS },
    async (rig) => {
      await rig.sendSegments(2, 2);
      await rig.stop("b3", "b2", "b1");
      const disk = rig.cluster.disk("b1");
      for (const path of copyDirectory(disk).keys()) {
        if (/(-checkpoint|index|snapshot)$/.test(path))
          await edit(disk, path, () => new Uint8Array(24));
      }
      await rig.start("b1");
      assert.equal(rig.leader, 1);
      await rig.start("b2", "b3");
      await rig.assertEverywhere();
      assert.deepEqual(rig.logged(DAMAGE), []);
    },
  );

  // baidu/braft#292
  ordersTest("an emptied follower rejoins a partition without traffic", {}, async (rig) => {
    await rig.send(2);
    rig.cluster.replaceDisk("b2");
    await rig.start("b2");
    await rig.assertEverywhere();
  });

  // nats-io/nats-server#7038
  ordersTest(
    "a replica that restarts before it has caught up does not lead",
    { topic: { "min.insync.replicas": "1" } },
    async (rig) => {
      await rig.send(2);
      await rig.stop("b3", "b2", "b1");
      rig.cluster.replaceDisk("b1");
      rig.cluster
        .disk("b1")
        .failAt(({ kind, path }) => kind === "append" && /orders.*log$/.test(path), "ENOSPC");
      await rig.start("b1", "b2", "b3");
      for (const name of ["b1", "b2", "b3"]) rig.cluster.kill(name);
      await rig.start("b1");
      await rig.wait();
      assert.equal(rig.leader, -1);
      await rig.start("b2", "b3");
      await rig.assertEverywhere();
    },
  );

  // strimzi/strimzi-kafka-operator#7484
  ordersTest(
    "a damaged log is not trusted when a full disk prevents its recovery",
    { topic: SEGMENTS },
    async (rig) => {
      await rig.sendSegments(2, 2);
      await rig.wait();
      await rig.stop("b3", "b2");
      rig.cluster.kill("b1");
      const disk = rig.cluster.disk("b1");
      await edit(disk, segment(disk, -1), () => new Uint8Array());
      const free = disk.failAt(({ kind }) => kind === "append", "ENOSPC");
      await rig.start("b1", "b2", "b3");
      await rig.send(1);
      free();
      await rig.wait();
      await rig.start("b1");
      await rig.assertEverywhere();
    },
  );

  ordersTest("a corrupt log is truncated on a full disk", { topic: SEGMENTS }, async (rig) => {
    await rig.sendSegments(2, 2);
    await rig.stop("b3", "b2", "b1");
    const disk = rig.cluster.disk("b1");
    await damages["a corrupt batch"]!(disk);
    disk.failAt(({ kind, path }) => kind === "append" && path.endsWith("damaged.log"), "ENOSPC");
    await assertRepaired(rig);
    assert.match(savedRecords(disk), /<2>/);
  });

  // apache/kafka#2929
  ordersTest(
    "a directory that is removed under a running leader is re-replicated",
    { topic: SEGMENTS },
    async (rig) => {
      await rig.sendSegments(2);
      await removeDirectory(rig.cluster.disk("b1"), "orders-0");
      await rig.sendSegments(2);
      assert.equal(rig.logged(/b1: Stopping the broker: .* Files were removed/).length, 1);
      await rig.start("b1");
      await rig.assertEverywhere();
    },
  );

  ordersTest(
    "the directory of a deleted topic with the same name is not served",
    {},
    async (rig) => {
      await rig.send(2);
      await rig.stop("b3", "b2", "b1");
      const other = Buffer.from("version: 0\ntopic_id: f5XKxW2bQMq5MayxYx2wnw");
      await edit(rig.cluster.disk("b1"), "/data/orders-0/partition.metadata", () => other);
      await assertRepaired(rig);
    },
  );
});

describe("when the last eligible replica is damaged", () => {
  const topic = { "min.insync.replicas": "1" };

  /** Stops the brokers in turn, so that broker 2 has two records, 3 has four and 1 has six. */
  async function stagger(rig: OrdersRig): Promise<void> {
    for (const name of ["b2", "b3", "b1"]) {
      await rig.send(2);
      await rig.stop(name);
    }
  }

  for (const hasElr of [true, false]) {
    ordersTest(
      `the most complete replica leads (ELR ${hasElr})`,
      { topic, hasElr },
      async (rig) => {
        await stagger(rig);
        await removeDirectory(rig.cluster.disk("b1"), "orders-0");
        await rig.start("b1", "b2");
        await rig.wait();
        assert.equal(rig.leader, -1);
        assert.equal(rig.logged(/^WARN .* b2: orders-0: no leader.* Start broker 3/).length, 1);
        assert.deepEqual((await rig.describe()).offlineReplicas, [1, 3]);
        await rig.start("b3");
        assert.equal(rig.leader, 3);
        await rig.assertEverywhere(rig.acknowledged.slice(0, 4));
      },
    );

    ordersTest(
      `the damaged replica leads if it still has the longest log (ELR ${hasElr})`,
      { topic, hasElr },
      async (rig) => {
        await stagger(rig);
        const disk = rig.cluster.disk("b1");
        await edit(disk, segment(disk, -1), (bytes) => bytes.subarray(0, -9));
        await rig.start("b1", "b2", "b3");
        assert.equal(rig.leader, 1);
        await rig.assertEverywhere(rig.acknowledged.slice(0, 5));
      },
    );
  }

  const forces: Record<string, (rig: OrdersRig) => Promise<unknown>> = {
    "an unclean election": ({ kafka }) => kafka.admin().electLeaders("unclean", [ORDERS]),
    "unclean.leader.election.enable": ({ kafka }) =>
      kafka
        .admin()
        .incrementalAlterConfigs([
          { type: "topic", name: "orders", set: { "unclean.leader.election.enable": "true" } },
        ]),
    "unregistering the other brokers": async ({ kafka }) => {
      for (const id of [2, 3]) await kafka.admin().unregisterBroker(id);
    },
  };
  for (const [name, force] of Object.entries(forces)) {
    ordersTest(`the damaged replica can be made leader by ${name}`, { topic }, async (rig) => {
      await stagger(rig);
      await removeDirectory(rig.cluster.disk("b1"), "orders-0");
      await rig.start("b1");
      await force(rig);
      await rig.wait(3_000);
      assert.equal(rig.leader, 1);
      assert.equal(
        rig.logged(/^WARN .* controller: orders-0: .*unclean leader election/).length,
        1,
      );
      await rig.start("b2", "b3");
      assert.match(savedRecords(rig.cluster.disk("b3")), /<0>.*<1>.*<2>.*<3>/s);
    });
  }
});

describe("the only replica", () => {
  ordersTest(
    "restarts empty after its directory is lost, and logs the loss",
    { replicas: [1] },
    async (rig) => {
      await rig.send(2);
      await rig.stop("b1");
      await removeDirectory(rig.cluster.disk("b1"), "orders-0");
      await rig.start("b1");
      assert.equal(rig.logged(/^ERROR .*orders-0 is missing.* only replica/).length, 1);
      assert.deepEqual(await rig.values(), []);
    },
  );

  ordersTest(
    "is truncated at a corrupt batch only after the manual repair that the error describes",
    { replicas: [1] },
    async (rig) => {
      await rig.send(3);
      await rig.stop("b1");
      const disk = rig.cluster.disk("b1");
      await damages["a corrupt batch"]!(disk);
      await assert.rejects(rig.cluster.start("b1"), {
        hint: /only replica.* lower the partition's offset/,
      });
      await edit(disk, "/data/recovery-point-offset-checkpoint", () =>
        Buffer.from("0\n1\norders 0 0\n"),
      );
      await rig.start("b1");
      assert.deepEqual(await rig.values(), ["<0>", "<1>"]);
    },
  );
});
