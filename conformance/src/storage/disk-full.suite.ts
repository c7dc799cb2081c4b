import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { root } from "@naru/harness/prerequisites";
import { lastLines, run } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { WireConnection } from "@naru/harness/wire/connection";
import {
  batchOf,
  createTopic,
  type PartitionName,
  produce,
  readAll,
  textRecord,
} from "@naru/harness/wire/topic";
import { SkipError, type Suite } from "../runner/suite.ts";

const DISK = "24m";
const BALLAST_BYTES = 4 * 1024 * 1024;
const partition: PartitionName = { topic: "filling", partition: 0 };

/** A small disk of our own runs full. Apache Kafka stops there, so only Naru is judged. */
export const diskFull: Suite = {
  name: "disk-full",
  about:
    "a full disk returns error 56, keeps the log, serves reads, and later accepts writes again",
  targets: ["naru"],
  needs: [root],
  async run({ target, check, directory }) {
    const disk = path.join(directory, "disk");
    fs.mkdirSync(disk);
    const mounted = await run("mount", ["-t", "tmpfs", "-o", `size=${DISK}`, "naru", disk]);
    if (mounted.code !== 0) {
      throw new SkipError(`no small disk can be mounted: ${lastLines(mounted.stderr, 1).trim()}`);
    }
    try {
      const ballast = path.join(disk, "ballast");
      fs.writeFileSync(ballast, new Uint8Array(BALLAST_BYTES));
      const data = path.join(disk, "data");
      await using broker = await target.start({ directory: data });
      using connection = await WireConnection.open(broker);
      await createTopic(connection, partition.topic);
      let acknowledged = 0;
      await check(
        "writes fail with KAFKA_STORAGE_ERROR, and the broker keeps running",
        async () => {
          acknowledged = await fillUp(connection);
          assert.ok(acknowledged > 10, `${acknowledged} batches`);
          assert.match(broker.output(), /space|full|ENOSPC/i);
        },
      );
      await check("exactly the acknowledged records can be read", async () => {
        const records = await readAll(connection, partition);
        assert.deepEqual(
          records.map(({ offset }) => offset),
          [...Array(acknowledged).keys()],
        );
        assert.equal(
          (await produce(connection, partition, bigBatch()))?.error,
          "KAFKA_STORAGE_ERROR",
        );
      });
      await check("once space is free, writes continue at the next offset", async () => {
        fs.rmSync(ballast);
        const appended = await until("a write that is taken", 15_000, async () => {
          const response = await produce(connection, partition, bigBatch());
          return response?.error === "NONE" ? response : undefined;
        });
        assert.equal(appended.baseOffset, acknowledged);
      });
      await check("all records are present after a restart", async () => {
        await broker.stop();
        await using restarted = await target.start({ directory: data });
        using reader = await WireConnection.open(restarted);
        assert.equal((await readAll(reader, partition)).length, acknowledged + 1);
        await restarted.stop();
      });
    } finally {
      await run("umount", ["-l", disk]);
    }
  },
};

function bigBatch(): Uint8Array {
  return batchOf([textRecord("k", "v".repeat(200_000))]);
}

async function fillUp(connection: WireConnection): Promise<number> {
  for (let acknowledged = 0; acknowledged < 500; acknowledged += 1) {
    const response = await produce(connection, partition, bigBatch());
    assert.ok(response, "the connection was closed");
    if (response.error === "NONE") continue;
    assert.equal(response.error, "KAFKA_STORAGE_ERROR");
    return acknowledged;
  }
  throw new Error("the disk did not run full.");
}
