// Brokers 1 and 3 are Apache Kafka, and brokers 2 and 4 are Naru. Each topic has one partition that
// Kafka leads and Naru follows, and one with the roles reversed.
import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import type { KafkaTools } from "@naru/harness/apache-kafka/tools";
import {
  createTopicAndWait,
  eventually,
  untilInSync,
  untilMetadataArrived,
  type MixedNodes,
} from "@naru/harness/brokers/mixed-nodes";
import { run } from "@naru/harness/processes";
import type { Check } from "../runner/suite.ts";
import { untilReplicasEqual, segmentsOf } from "./equal-replicas.ts";

const BOTH_WAYS = [
  [1, 2],
  [2, 1],
];
const CODECS = ["none", "gzip", "snappy", "lz4", "zstd"];

export async function mixedReplication(
  check: Check,
  nodes: MixedNodes,
  tools: KafkaTools,
): Promise<void> {
  await check(
    "idempotent and transactional batches of every codec are identical on Naru and Java replicas",
    async () => {
      await createTopicAndWait(nodes, "codecs", BOTH_WAYS);
      for (const codec of CODECS) {
        const client = `bootstrap.servers=${nodes.bootstrap} compression.type=${codec} batch.size=2000`;
        const line = `--topic codecs --num-records 500 --record-size 100 --throughput -1 --command-property ${client}`;
        for (const extraFlags of [
          "",
          ` --transactional-id ${codec} --transaction-duration-ms 100`,
        ]) {
          assert.match(
            await tools.output("kafka-producer-perf-test", (line + extraFlags).split(" ")),
            /^500 records sent/m,
          );
        }
      }
      await untilReplicasEqual(nodes, ["codecs", "__transaction_state"]);
    },
  );
  await check("a long log is replicated although Java's responses end inside a batch", async () => {
    await createTopicAndWait(nodes, "large", [[1], [2]]);
    const value = "x".repeat(300_000);
    await nodes.kafka.producer().send(
      Array.from({ length: 20 }, (_, index) => ({
        topic: "large",
        partition: index % 2,
        value,
      })),
    );
    await nodes.admin.alterPartitionReassignments(
      BOTH_WAYS.map((targetReplicas, partition) => ({
        topic: "large",
        partition,
        targetReplicas,
      })),
    );
    await untilMetadataArrived(nodes);
    await untilReplicasEqual(nodes, ["large"]);
  });
  await check("DeleteRecords completes only after the follower has also deleted", async () => {
    const deletions = [0, 1].map((partition) => ({ topic: "codecs", partition, beforeOffset: 7 }));
    const deleted = await nodes.admin.deleteRecords(deletions);
    assert.deepEqual(
      deleted.map(({ lowWatermark }) => lowWatermark),
      [7, 7],
    );
  });
  await check("librdkafka is redirected to the follower in its rack, and reads from it", () =>
    checkFollowerFetching(nodes),
  );
  await check("compacted replicas have the same records, including replicas added later", () =>
    checkCompaction(nodes, tools),
  );
}

async function checkFollowerFetching(nodes: MixedNodes): Promise<void> {
  await createTopicAndWait(nodes, "near", BOTH_WAYS);
  for (const [partition, [, follower]] of BOTH_WAYS.entries()) {
    await nodes.kafka
      .producer()
      .send(["a", "b"].map((value) => ({ topic: "near", partition, value })));
    const line = `-b ${nodes.bootstrap} -C -t near -p ${partition} -o 0 -c 2 -d fetch -X client.rack=rack-${follower}`;
    const { stdout, stderr } = await run("kcat", line.split(" "));
    assert.equal(stdout, "a\nb\n");
    assert.match(stderr, new RegExp(`/${follower}: Enqueue \\d message`));
  }
}

async function checkCompaction(nodes: MixedNodes, tools: KafkaTools): Promise<void> {
  const topic = "compacted";
  const configs = {
    "cleanup.policy": "compact",
    "segment.ms": "1000",
    "min.cleanable.dirty.ratio": "0",
  };
  await createTopicAndWait(nodes, topic, BOTH_WAYS, configs);
  const producer = nodes.kafka.producer({ compressionType: "lz4" });
  // Segments roll by record timestamp, so all replicas roll at the same offsets.
  const startMs = Date.now() - 60_000;
  for (const [round, keys] of ["abc", "ab", "a", "z"].entries()) {
    const timestamp = startMs + round * 10_000;
    await producer.send(
      [0, 1].flatMap((partition) =>
        keys
          .split("")
          .map((key) => ({ topic, partition, key, value: `${key}${round}`, timestamp })),
      ),
    );
  }
  const assertCompacted = async (ids: readonly number[]): Promise<void> => {
    for (const files of ids.flatMap((id) =>
      [0, 1].map((index) => segmentsOf(nodes, id, `${topic}-${index}`)),
    )) {
      const dump = await tools.output("kafka-dump-log", [
        "--print-data-log",
        "--files",
        files.join(),
      ]);
      assert.deepEqual(dump.match(/(?<=payload: )\w+/g), ["c0", "b1", "a2", "z3"], files.join());
    }
  };
  await eventually("compaction", () => assertCompacted([1, 2]));
  const moves = BOTH_WAYS.map((ids, partition) => ({
    topic,
    partition,
    targetReplicas: [...ids, 3, 4],
  }));
  await nodes.admin.alterPartitionReassignments(moves);
  await eventually("copies of compacted logs", () => assertCompacted([3, 4]));
}

/** Checks that a leader with unreplicated records truncates them when it rejoins as a follower. */
export async function checkTruncation(
  nodes: MixedNodes,
  { leader, follower }: Record<"leader" | "follower", number>,
): Promise<void> {
  const topic = `truncated-${leader}`;
  await createTopicAndWait(nodes, topic, [[leader, follower]], { "min.insync.replicas": "1" });
  const send = async (id: number, value: string): Promise<number> => {
    await using kafka = new Kafka({ bootstrapServers: nodes.address(id) });
    return (await kafka.producer({ acks: 1, enableIdempotence: false }).send({ topic, value }))
      .offset;
  };
  nodes.process(follower).signal("SIGSTOP");
  await send(leader, "answers the fetch that waits");
  await send(leader, "may follow it");
  const lostOffset = await send(leader, "is lost");
  await nodes.end(leader, "SIGKILL");
  nodes.process(follower).signal("SIGCONT");
  assert.ok((await send(follower, "takes its place")) <= lostOffset);
  await nodes.start(leader);
  await untilInSync(nodes.admin);
  await untilReplicasEqual(nodes, [topic]);
}
