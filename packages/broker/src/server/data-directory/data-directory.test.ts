import assert from "node:assert/strict";
import { suite, test } from "node:test";
import type { Runtime } from "@naru/runtime";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { DataDirectory } from "./data-directory.ts";

const PATH = "/data/kafka";
const METADATA = `${PATH}/__cluster_metadata-0`;

function open(
  runtime: Runtime,
  options: { nodeId?: number; clusterId?: string } = {},
): Promise<DataDirectory> {
  return DataDirectory.open({ runtime, logger: silentLogger, path: PATH, nodeId: 1, ...options });
}

function write(runtime: Runtime, path: string, text: string): void {
  runtime.disk.makeFolder(path.slice(0, path.lastIndexOf("/")));
  const file = runtime.disk.open(path, { mode: "any" });
  file.truncate(0);
  file.append([Buffer.from(text)]);
  file.close();
}

function read(runtime: Runtime, path: string): string {
  return Buffer.from(runtime.disk.readWhole(path, 10_000)).toString();
}

suite("a new data directory", () => {
  test("is formatted with the same files as kafka-storage writes", async () => {
    const sim = simulatedRuntime({ seed: 1 });
    const directory = await sim.run(open(sim));
    assert.equal(directory.isNew, true);
    assert.equal(
      read(sim, `${PATH}/meta.properties`),
      `#\nversion=1\ncluster.id=${directory.clusterId}\nnode.id=1\n` +
        `directory.id=${directory.directoryId}\n`,
    );
    const files = sim.disk.list(METADATA).map((entry) => entry.name);
    assert.deepEqual(files, ["00000000000000000000-0000000000.checkpoint", "partition.metadata"]);
    // The size of the snapshot that Kafka 4.3.1 writes for one voter with the same listener.
    const [checkpoint] = sim.disk.list(METADATA);
    assert.equal(checkpoint?.bytes, 241);
  });

  test("is formatted again if formatting was interrupted", async () => {
    const sim = simulatedRuntime({ seed: 2 });
    write(sim, `${PATH}/bootstrap.checkpoint`, "half");
    write(sim, `${METADATA}/00000000000000000000-0000000000.checkpoint.tmp`, "half");
    const directory = await sim.run(open(sim));
    assert.equal(directory.isNew, true);
    assert.equal(
      read(sim, `${METADATA}/partition.metadata`).includes("AAAAAAAAAAAAAAAAAAAAAQ"),
      true,
    );
  });

  test("may contain unrelated files and system directories", async () => {
    const sim = simulatedRuntime({ seed: 3 });
    write(sim, `${PATH}/.gitkeep`, "");
    write(sim, `${PATH}/.snapshot/hourly/data`, "the file server's");
    write(sim, `${PATH}/.Trash-0/files/old.txt`, "a desktop's");
    const directory = await sim.run(open(sim));
    assert.equal(directory.isNew, true);
    assert.deepEqual(directory.partitions(), []);
  });

  for (const found of ["src", "replication-offset-checkpoint"]) {
    test(`is not formatted if it contains ${found}`, async () => {
      const sim = simulatedRuntime({ seed: 3 });
      const isFile = found.endsWith("checkpoint");
      write(sim, isFile ? `${PATH}/${found}` : `${PATH}/${found}/partition.metadata`, "data");
      await assert.rejects(sim.run(open(sim)), {
        code: "NOT_A_DATA_FOLDER",
        message:
          `/data/kafka: found ${found} and no meta.properties, expected a Kafka data directory or ` +
          "an empty directory. Choose another data directory.",
      });
      assert.equal(sim.disk.stat(`${PATH}/meta.properties`), undefined);
    });
  }

  for (const nested of [`${PATH}/data`, `${PATH}/kafka/data`]) {
    test(`is not formatted if it is a Bitnami volume, and the error names ${nested}`, async () => {
      const sim = simulatedRuntime({ seed: 3 });
      write(sim, `${nested}/meta.properties`, "version=1");
      await assert.rejects(sim.run(open(sim)), new RegExp(`${nested} is a data dir.*log.dirs`));
    });
  }

  for (const name of ["orders-0", ".Trash-0"]) {
    test(`is not formatted if it has the log ${name}, and the error names the repair`, async () => {
      const sim = simulatedRuntime({ seed: 3 });
      write(sim, `${PATH}/${name}/partition.metadata`, "data");
      await assert.rejects(
        sim.run(open(sim)),
        /keep them, and restore this node's meta.properties/,
      );
      assert.equal(sim.disk.stat(`${PATH}/meta.properties`), undefined);
    });
  }

  test("is not formatted if it has a metadata log but no meta.properties", async () => {
    const sim = simulatedRuntime({ seed: 4 });
    write(sim, `${METADATA}/00000000000000000000.log`, "topics");
    await assert.rejects(sim.run(open(sim)), { code: "NOT_A_DATA_FOLDER" });
  });
});

suite("an existing data directory", () => {
  const properties = (lines: string): string => `#Sun Nov 22\nnode.id=1\nversion=1\n${lines}`;

  test("opens with Kafka's properties in any order", async () => {
    const sim = simulatedRuntime({ seed: 5 });
    write(
      sim,
      `${PATH}/meta.properties`,
      properties("directory.id=sZ0bUBZpSUyqy2OsNa__QQ\ncluster.id = some\\:id\n"),
    );
    const directory = await sim.run(open(sim));
    assert.equal(directory.clusterId, "some:id");
    assert.equal(directory.directoryId, "sZ0bUBZpSUyqy2OsNa__QQ");
    assert.equal(directory.isNew, false);
  });

  test("is rejected for another node or cluster id, and can be locked only once", async () => {
    const sim = simulatedRuntime({ seed: 6 });
    write(sim, `${PATH}/meta.properties`, properties("cluster.id=ours\n"));
    await assert.rejects(sim.run(open(sim, { nodeId: 7 })), {
      code: "WRONG_OWNER",
      message: /found node\.id=1, expected node\.id=7 as configured/,
    });
    await assert.rejects(sim.run(open(sim, { clusterId: "theirs" })), {
      code: "WRONG_OWNER",
      message: /found cluster\.id=ours, expected theirs/,
    });
    const directory = await sim.run(open(sim));
    await assert.rejects(sim.run(open(sim)), { code: "LOCKED" });
    directory.release();
    (await sim.run(open(sim))).release();
  });

  test("without a directory.id is assigned a permanent one", async () => {
    const sim = simulatedRuntime({ seed: 7 });
    write(sim, `${PATH}/meta.properties`, properties("cluster.id=ours\n"));
    const first = await sim.run(open(sim));
    first.release();
    const second = await sim.run(open(sim));
    assert.equal(second.directoryId, first.directoryId);
  });

  test("of a broker that was migrated from ZooKeeper opens with version=0", async () => {
    const sim = simulatedRuntime({ seed: 7 });
    const directoryId = "tyETfoF9H5IgBoeHOAy-lQ";
    const lines = `broker.id=1\ndirectory.id=${directoryId}\nversion=0\ncluster.id=ours\n`;
    write(sim, `${PATH}/meta.properties`, lines);
    write(sim, `${METADATA}/quorum-state`, "{}");
    const directory = await sim.run(open(sim));
    assert.deepEqual([directory.clusterId, directory.directoryId], ["ours", directoryId]);
  });

  for (const [lines, finding] of [
    ["version=0\ncluster.id=c\nnode.id=1\n", /found version=0, .*ZooKeeper.*Kafka 3.9/],
    ["version=1\nnode.id=1\n", /cluster\.id is missing/],
    ["version=1\ncluster.id=c\nnode.id=one\n", /found node\.id=one, expected a number/],
    ["version=1\ncluster.id=c\nnode.id=1\ndirectory.id=x\n", /found directory\.id=x/],
  ] as const) {
    test(`with an invalid meta.properties is rejected: ${finding.source}`, async () => {
      const sim = simulatedRuntime({ seed: 8 });
      write(sim, `${PATH}/meta.properties`, lines);
      await assert.rejects(sim.run(open(sim)), { code: "DAMAGED", message: finding });
    });
  }

  for (const isFormatted of [false, true]) {
    test(`does not count as cleanly stopped once it is emptied${isFormatted ? " and formatted" : ""}`, async () => {
      const sim = simulatedRuntime({ seed: 9 });
      if (isFormatted) (await sim.run(open(sim))).release();
      write(sim, `${PATH}/.kafka_cleanshutdown`, '{"version":0,"brokerEpoch":42}');

      assert.equal((await sim.run(open(sim))).cleanShutdown, undefined);
    });
  }

  test("reports a clean shutdown only to the next startup", async () => {
    const sim = simulatedRuntime({ seed: 9 });
    const first = await sim.run(open(sim));
    assert.equal(first.cleanShutdown, undefined);
    sim.disk.makeFolder(`${PATH}/orders-0`);
    await sim.run(first.markClean({ brokerEpoch: 42 }));
    first.release();
    assert.equal(read(sim, `${PATH}/.kafka_cleanshutdown`), '{"version":0,"brokerEpoch":42}');
    const second = await sim.run(open(sim));
    assert.deepEqual(second.cleanShutdown, { brokerEpoch: 42 });
    second.release();
    const third = await sim.run(open(sim));
    assert.equal(third.cleanShutdown, undefined);
  });
});

suite("subdirectories", () => {
  test("are listed as logs or as deleted, stray or future replicas, with their topic ids", async () => {
    const sim = simulatedRuntime({ seed: 10 });
    const hex = "0123456789abcdef0123456789abcdef";
    const directory = await sim.run(open(sim));
    write(sim, `${PATH}/a-b-10/partition.metadata`, "version: 0\ntopic_id: sZ0bUBZpSUyqy2OsNa__QQ");
    sim.disk.makeFolder(`${PATH}/gone-0.${hex}-delete`);
    sim.disk.makeFolder(`${PATH}/lost-1.${hex}-stray`);
    sim.disk.makeFolder(`${PATH}/moving-2.${hex}-future`);
    sim.disk.makeFolder(`${PATH}/remote-log-index-cache`);
    const found = directory.partitions();
    assert.deepEqual(
      found.map(({ topic, partition, kind, topicId }) => [topic, partition, kind, topicId]),
      [
        ["a-b", 10, "log", "sZ0bUBZpSUyqy2OsNa__QQ"],
        ["gone", 0, "delete", undefined],
        ["lost", 1, "stray", undefined],
        ["moving", 2, "future", undefined],
      ],
    );
    assert.match(directory.strayPath(found[0]!), /^\/data\/kafka\/a-b-10\.[0-9a-f]{32}-stray$/);
  });

  test("that are not partitions fail the startup, as in Kafka", async () => {
    const sim = simulatedRuntime({ seed: 11 });
    const directory = await sim.run(open(sim));
    sim.disk.makeFolder(`${PATH}/backup`);
    assert.throws(() => directory.partitions(), {
      code: "NOT_A_DATA_FOLDER",
      message: /\/data\/kafka\/backup: this directory is not a partition/,
    });
  });
});
