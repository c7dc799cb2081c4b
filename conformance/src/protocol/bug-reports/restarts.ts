import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { groupCalls } from "@naru/harness/wire/group-calls";
import { errorName, offsetAt, readAll, type PartitionName } from "@naru/harness/wire/topic";
import { eagerlyCompacted } from "./cleaning.ts";
import { brokerDefaults, setConfig } from "./config-steps.ts";
import { commit, committedOffset, join, sync } from "./group-steps.ts";
import type { RestartReproduction } from "./reproduction.ts";
import { append, batchAt, deleteRecords, deleteTopic, EARLIEST, LATEST } from "./topic-steps.ts";
import { newPartition, offsetsIn, topicNames, untilOffsets } from "./topic-steps.ts";

/** Bug reports about recovery from the data directory after a restart. */
export const restartReproductions: readonly RestartReproduction[] = [
  {
    behaviour: "indexes that a kill left full of zeros are built again",
    report: "bitnami/bitnami-docker-kafka#34",
    shutdown: "kill",
    async before({ connection }) {
      const at = await newPartition(connection, "zeroed", { "index.interval.bytes": "1" });
      for (const timeMs of [10, 20, 30, 40]) await append(connection, at, batchAt([timeMs]));
    },
    whileStopped(directory) {
      for (const extension of ["index", "timeindex"]) {
        const file = path.join(directory, "zeroed-0", `${"0".repeat(20)}.${extension}`);
        fs.writeFileSync(file, new Uint8Array(24_000));
      }
    },
    async after({ connection }) {
      assert.equal(await offsetAt(connection, partitionZero("zeroed"), 25), 2);
      const records = await readAll(connection, partitionZero("zeroed"), 2);
      assert.deepEqual(
        records.map(({ timestamp }) => timestamp),
        [30, 40],
      );
    },
  },
  {
    behaviour: "a broker starts after a topic with dots in its name was deleted just before a kill",
    report: "apache/kafka#3043",
    shutdown: "kill",
    async before({ connection }) {
      for (const topic of ["a.b-1.c", "a.b-1.c-delete"]) {
        await append(connection, await newPartition(connection, topic), batchAt([1]));
      }
      await deleteTopic(connection, "a.b-1.c");
    },
    async after({ connection }) {
      assert.ok(!(await topicNames(connection)).includes("a.b-1.c"));
      assert.deepEqual(await offsetsIn(connection, partitionZero("a.b-1.c-delete")), [0]);
    },
  },
  {
    behaviour: "a deleted group and its offsets stay deleted after a kill",
    report: "redpanda-data/redpanda#4900",
    shutdown: "kill",
    async before({ connection }) {
      const at = await newPartition(connection, "read-by-two");
      for (const groupId of ["gone", "stays"])
        await commit(connection, groupId, { ...at, offset: 3 });
      const { results } = await connection.response(groupCalls.delete, 2, {
        groupsNames: ["gone"],
      });
      assert.equal(errorName(results[0]!.errorCode), "NONE");
    },
    async after({ connection }) {
      assert.equal(await committedOffset(connection, "stays", partitionZero("read-by-two")), 3);
      assert.equal(await committedOffset(connection, "gone", partitionZero("read-by-two")), -1);
      const { groups } = await connection.response(groupCalls.list, 4, {});
      assert.ok(!groups.some(({ groupId }) => groupId === "gone"));
    },
  },
  {
    behaviour: "a group whose record is larger than offsets.load.buffer.size is loaded",
    report: "apache/kafka#5500",
    shutdown: "kill",
    async before({ connection }) {
      const member = await join(connection, { groupId: "bulky" });
      assert.equal((await sync(connection, member, new Uint8Array(900_000))).error, "NONE");
    },
    async after({ connection }) {
      await committedOffset(connection, "bulky", partitionZero("any"));
      const request = { groups: ["bulky"] };
      const { groups } = await connection.response(groupCalls.describeClassic, 5, request);
      assert.equal(groups[0]!.members[0]?.memberAssignment.length, 900_000);
    },
  },
  {
    behaviour: "a partition whose partition.metadata is missing is served after the start",
    report: "apache/kafka#16165",
    shutdown: "stop",
    async before({ connection }) {
      await newPartition(connection, "without-id");
    },
    whileStopped(directory) {
      fs.rmSync(path.join(directory, "without-id-0", "partition.metadata"));
    },
    async after({ connection }) {
      assert.equal(await offsetAt(connection, partitionZero("without-id"), LATEST), 0);
      assert.equal(await append(connection, partitionZero("without-id"), batchAt([1])), 0);
    },
  },
  {
    behaviour: "a partition whose segment files were removed keeps its log start offset",
    report: "apache/kafka#6652",
    shutdown: "stop",
    async before({ connection }) {
      const at = await newPartition(connection, "emptied");
      await append(connection, at, batchAt([1, 2, 3, 4, 5]));
      await deleteRecords(connection, at, 3);
    },
    whileStopped(directory) {
      for (const file of fs.globSync(path.join(directory, "emptied-0", "0*"))) fs.rmSync(file);
    },
    async after({ connection }) {
      assert.equal(await offsetAt(connection, partitionZero("emptied"), EARLIEST), 3);
      // Apache Kafka reuses the lost offsets, and Naru continues after them.
      const offset = await append(connection, partitionZero("emptied"), batchAt([6]));
      assert.ok(offset === 3 || offset === 5, `the next offset is ${offset}`);
    },
  },
  {
    behaviour: "a partition whose records have all expired starts and ends at its next offset",
    report: "streamnative/kop#1737",
    shutdown: "stop",
    async before({ connection }) {
      const at = await newPartition(connection, "expired", { "retention.ms": "1000" });
      await append(connection, at, batchAt([1, 2, 3]));
      await untilOffsets(connection, at, []);
    },
    async after({ connection }) {
      assert.equal(await offsetAt(connection, partitionZero("expired"), EARLIEST), 3);
      assert.equal(await append(connection, partitionZero("expired"), batchAt([Date.now()])), 3);
    },
  },
  {
    behaviour: "a setting of the cleaner that was changed at run time has effect after a restart",
    report: "apache/kafka#17232",
    shutdown: "stop",
    async before({ connection }) {
      await setConfig(connection, brokerDefaults, { name: "log.cleaner.backoff.ms", value: "150" });
    },
    async after({ connection }) {
      const at = await newPartition(connection, "cleaned-soon", eagerlyCompacted);
      for (const timeMs of [10, 20, 30]) await append(connection, at, batchAt([timeMs]));
      await untilOffsets(connection, at, [1, 2]);
    },
  },
];

function partitionZero(topic: string): PartitionName {
  return { topic, partition: 0 };
}
