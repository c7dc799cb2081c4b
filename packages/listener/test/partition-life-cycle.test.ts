// Goal: each partition starts, fails and is replaced on its own. simulator/src/consumers has the
// randomized test of the same rules.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { KafkaListeners } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import { startCluster, type Cluster } from "@naru/testing";

const earliest = { autoOffsetReset: "earliest" } as const;
const security = {
  users: { app: "secret" },
  acls: [
    { user: "app", allow: ["ALL"], topic: "*" },
    { user: "app", allow: ["ALL"], group: "*" },
    { user: "app", allow: ["ALL"], transactionalId: "*" },
  ],
} as const;

function sceneOf(cluster: Cluster) {
  const runtime = cluster.runtime("app");
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (line: string) => void warnings.push(line) };
  const operator = new Kafka({ ...cluster.clientOptions(), runtime, logger: silentLogger });
  const kafka = new Kafka({
    ...cluster.clientOptions("app"),
    runtime,
    logger,
    metadataMaxAgeMs: 5_000,
  });
  const admin = operator.admin();
  const sleep = (ms: number) => runtime.clock.after(ms);
  const send = (partition: number, ...values: string[]) =>
    operator.producer().send(values.map((value) => ({ topic: "t", partition, value })));
  const create = (count: number) =>
    admin.createTopic({
      name: "t",
      replicasAssignments: cluster.brokers.slice(0, count).map(({ id }) => [id]),
    });
  const recreate = (count: number) => admin.deleteTopic("t").then(() => create(count));

  return { kafka, admin, warnings, sleep, send, create, recreate, second: cluster.brokers[1]! };
}

/** Runs with a topic that has one partition on each of two brokers. */
function scenario(name: string, program: (scene: ReturnType<typeof sceneOf>) => Promise<void>) {
  test(name, slow, async () => {
    const config = { "auto.create.topics.enable": false, "offsets.topic.num.partitions": 1 };
    await using cluster = await startCluster({
      time: "virtual",
      seed: 1,
      brokers: 2,
      security,
      config,
    });
    const scene = sceneOf(cluster);
    await cluster.run(async () => {
      await scene.create(2);
      await scene.admin.listConsumerGroupOffsets("g");
      await program(scene);
    });
  });
}

for (const groupId of ["g", undefined]) {
  const kind = groupId === undefined ? "without" : "with";
  scenario(
    `a listener ${kind} a group reads healthy partitions while start() awaits an offline one`,
    async ({ kafka, warnings, sleep, send, second }) => {
      await send(1, "offline");
      await second.stop();
      const seen: string[] = [];
      const listener = new KafkaListeners(kafka).listen(
        "t",
        { ...(groupId && { groupId }), consumer: earliest },
        (value) => void seen.push(value),
      );
      const started = listener.start();

      await sleep(70_000);
      await send(0, "healthy");
      await sleep(1_000);
      assert.deepEqual([seen, listener.state().status], [["healthy"], "starting"]);
      assert.match(warnings.join("\n"), /waiting for the starting offset of t-1\./);

      await second.start();
      await started;
      if (groupId !== undefined) await sleep(1_000);
      assert.deepEqual(seen, ["healthy", "offline"]);
    },
  );
}

scenario(
  'until: "end" reads healthy partitions to their end, and fails if another stays offline',
  async ({ kafka, warnings, send, second }) => {
    await send(0, "before");
    await second.stop();
    const seen: string[] = [];

    await assert.rejects(async () => {
      for await (const { value } of kafka
        .consumer({ topics: ["t"], ...earliest })
        .records({ until: "end" })) {
        seen.push(String(value));
        await send(0, "after");
      }
    }, /timed out.*t-1/);

    assert.deepEqual(seen, ["before"]);
    assert.match(warnings.join("\n"), /waiting for the end offset of t-1\./);
  },
);

scenario(
  "a paused partition does not stop a listener that is catching up",
  async ({ kafka, sleep, send }) => {
    await send(1, "paused");
    const seen: string[] = [];
    const listener = new KafkaListeners(kafka).listen("t", {}, (value) => void seen.push(value));
    listener.pause({ topic: "t", partition: 1 });
    const started = listener.start();

    await sleep(1_000);
    await send(0, "live");
    await sleep(1_000);
    assert.deepEqual([seen, listener.state().status], [["live"], "starting"]);

    listener.resume();
    await started;
    assert.deepEqual(seen, ["live", "paused"]);
  },
);

scenario(
  "a recreated topic is lost and assigned, and its old records cannot move the offset",
  async ({ kafka, sleep, send, recreate }) => {
    await send(0, "a", "b", "c");
    const events: string[] = [];
    await using consumer = kafka.consumer({
      ...earliest,
      topics: ["t"],
      groupId: "g",
      enableAutoCommit: false,
      onPartitionsLost: ({ length }) => void events.push(`lost ${length}`),
      onPartitionsAssigned: ({ length }) => void events.push(`assigned ${length}`),
    });
    const old = (await consumer.poll({ timeoutMs: 20_000 })).at(-1)!;
    consumer.pause(...consumer.assignment());
    await sleep(600);

    await recreate(2);
    await send(0, "w", "x", "y", "z");
    await sleep(6_000);
    await assert.rejects(
      consumer.commit([{ topic: "t", partition: 0, offset: 3 }]),
      /topic was deleted/,
    );

    assert.deepEqual(await consumer.poll({ timeoutMs: 1_000 }), []);
    assert.deepEqual(events, ["assigned 2", "lost 2", "assigned 2"]);
    await assert.rejects(consumer.commit(old), /topic was deleted/);
    consumer.seek(old);
    consumer.resume(...consumer.paused());
    assert.equal((await consumer.poll()).map(({ value }) => value).join(""), "wxyz");
  },
);

scenario(
  "a partition that the recreated topic lacks does not block commits",
  async ({ kafka, admin, send, recreate }) => {
    await using consumer = kafka.consumer({ ...earliest, groupId: "g" });
    await consumer.assign([0, 1].map((partition) => ({ topic: "t", partition })));
    await consumer.poll({ timeoutMs: 1_000 });

    await recreate(1);
    await send(0, "new");
    await consumer.poll({ timeoutMs: 20_000 });
    await consumer.commit();

    assert.deepEqual(
      (await admin.listConsumerGroupOffsets("g")).map(({ offset }) => offset),
      [1],
    );
  },
);

scenario(
  "a transaction commits no offset of a deleted topic to its successor",
  async ({ kafka, sleep, send, recreate }) => {
    await send(0, ...Array(100).fill("old"));
    const seen: string[] = [];
    const consumer = { ...earliest, fetchMaxBytes: 1_000 };
    const options = { groupId: "g", transactional: true, maxBufferedBytes: 8_000, consumer };
    await new KafkaListeners(kafka)
      .listen("t", options, (value) => {
        if (value !== "old") seen.push(value);
        return sleep(1_000);
      })
      .start();
    await sleep(300);

    await recreate(2);
    await send(0, "a", "b", "c");
    await sleep(20_000);

    assert.deepEqual(seen, ["a", "b", "c"]);
  },
);

for (const topics of ["t", /^t$/]) {
  scenario(
    `a listener of ${topics} without a group keeps its position through an ACL gap`,
    async ({ kafka, admin, sleep, send }) => {
      const seen: string[] = [];
      const options = { consumer: { autoOffsetReset: "latest" } };
      await new KafkaListeners(kafka)
        .listen(topics, options, (value) => void seen.push(value))
        .start();
      const resource = {
        resourceType: "topic",
        resourceName: "t",
        patternType: "literal",
      } as const;
      const denial = {
        ...resource,
        principal: "User:app",
        host: "*",
        operation: "all",
        permissionType: "deny",
      } as const;

      await admin.createAcls([denial]);
      await sleep(20_000);
      await send(0, "during the gap");
      await admin.deleteAcls([denial]);
      await sleep(40_000);

      assert.deepEqual(seen, ["during the gap"]);
    },
  );
}

for (const groupProtocol of ["classic", "consumer"] as const) {
  for (const [when, handlerMs, memberCount] of [
    ["while the group is idle", 0, 1],
    ["during a slow record", 20_000, 1],
    ["during a slow record, before another member joins", 20_000, 2],
  ] as const) {
    scenario(
      `"latest" skips nothing of a topic recreated ${when} (${groupProtocol})`,
      async ({ kafka, admin, sleep, send, create }) => {
        const seen = new Set<string>();
        const consume = async () => {
          for await (const { value } of kafka.consumer({
            topics: ["t"],
            groupId: "g",
            enableAutoCommit: true,
            autoOffsetReset: "latest",
            groupProtocol,
          }))
            if (seen.add(String(value)).size === 1) await sleep(handlerMs);
        };
        void consume();
        await sleep(10_000);
        await send(0, "old");
        await sleep(100);

        await admin.deleteTopic("t");
        await sleep(6_000);
        await create(2);
        await Promise.all([send(0, "a"), send(1, "b")]);
        await sleep(2_000);
        if (memberCount === 2) void consume();
        await sleep(40_000);

        assert.deepEqual([...seen].toSorted(), ["a", "b", "old"]);
      },
    );
  }
}
