import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { sample } from "@naru/harness/test-size";
import { silentLogger } from "@naru/runtime";
import { startCluster } from "@naru/testing";

for (const groupProtocol of sample(["classic", "consumer"])) {
  for (const [autoOffsetReset, memberCount, expected] of sample([
    ["latest", 1, ["t-1: skipping offsets 0 to 1"]],
    ["latest", 3, ["t-1: skipping offsets 0 to 1"]],
    ["earliest", 1, []],
  ])) {
    test(`a ${groupProtocol} group of ${memberCount} with ${autoOffsetReset} warns only of skips in added partitions`, async () => {
      await using cluster = await startCluster({ time: "virtual", seed: 1, brokers: 1 });
      await cluster.createTopic("t", { numPartitions: 1 });
      await cluster.send({ topic: "t", value: "before the group" });
      const warnings: string[] = [];
      const logger = {
        ...silentLogger,
        warn: (text: string) => warnings.push(text.split(".")[0]!),
      };
      const runtime = cluster.runtime("shop");
      const client = (): Kafka => new Kafka({ ...cluster.clientOptions(), runtime, logger });
      const options = { groupId: "g", topics: ["t"], groupProtocol, autoOffsetReset };
      const members = Array.from({ length: memberCount }, () => client().consumer(options));
      const poll = (timeoutMs: number): Promise<unknown> =>
        cluster.run(Promise.all(members.map((member) => member.poll({ timeoutMs }))));
      await poll(22_000);

      await cluster.run(
        client()
          .admin()
          .createPartitions([{ name: "t", totalCount: 3 }]),
      );
      const records = ["a", "b"].map((value) => ({ topic: "t", partition: 1, value }));
      await cluster.run(client().producer().send(records));
      await poll(200_000);
      await poll(120_000);

      const skips = warnings.filter((text) => text.includes("skipping"));
      assert.deepEqual(skips, expected);
    });
  }
}
