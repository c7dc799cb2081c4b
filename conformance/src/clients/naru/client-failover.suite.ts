import assert from "node:assert/strict";
import * as diagnosticsChannel from "node:diagnostics_channel";
import * as timers from "node:timers/promises";
import { Kafka, type Admin, type ConsumerRecord } from "@naru/client";
import { KafkaCluster } from "@naru/harness/apache-kafka/cluster";
import { untilInSync } from "@naru/harness/brokers/mixed-nodes";
import { apacheKafka } from "@naru/harness/prerequisites";
import { until } from "@naru/harness/waiting";
import type { Suite } from "../../runner/suite.ts";

const PARTITION_COUNT = 6;
const RECORD_COUNT = { some: 20_000, all: 100_000 } as const;
const UPTIME_MS = 3_000;
const OUTAGE_MS = 2_000;
const MARKERS_LIMIT_MS = 30_000;
const LIMIT_MS = { some: 240_000, all: 900_000 } as const;

/** Tests Naru's client while Apache Kafka brokers are killed and restarted. */
export const clientFailover: Suite = {
  name: "client-failover",
  about:
    "Naru's producer, groups and transactions while three Apache Kafka nodes are killed in turn",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: LIMIT_MS.all,
  checkLimitMs: LIMIT_MS.all,
  async run({ check, note, isLong }) {
    await using cluster = await KafkaCluster.start();
    await using kafka = new Kafka({ bootstrapServers: cluster.bootstrap });
    const admin = kafka.admin();
    for (const name of ["numbers", "copies"]) {
      await admin.createTopic({ name, numPartitions: PARTITION_COUNT, replicationFactor: 3 });
    }
    await check("with client.rack a consumer reads from the replica in its rack", () =>
      checkFollowerFetching(kafka, cluster),
    );
    const count = isLong ? RECORD_COUNT.all : RECORD_COUNT.some;
    const killer = new Killer(cluster, admin);
    try {
      await check(
        `${count} records of an idempotent producer are written once, in order`,
        async () => {
          await produce(kafka, count);
          assertNumbers(await readAll(kafka, "numbers"), count);
        },
      );
      for (const groupProtocol of ["classic", "consumer"] as const) {
        await check(`a group of the ${groupProtocol} protocol reads every record`, () =>
          readInGroup(cluster, groupProtocol, count),
        );
      }
      await check("a transactional copy loop writes each record once, in order", async () => {
        await copy(kafka, count);
        // A commit becomes visible when its markers are written, shortly after the response.
        await until("the last markers", MARKERS_LIMIT_MS, async () => {
          const end = await sumEndOffsets(kafka, "copies");
          const isSeen =
            end > 0 && end === (await sumEndOffsets(kafka, "copies", "read_uncommitted"));
          return isSeen || undefined;
        });
        assertNumbers(await readAll(kafka, "copies"), count);
      });
    } finally {
      note(`${await killer.stop()} kills`);
    }
  },
};

/**
 * Checks that a consumer in rack 3 fetches once from the leader in rack 1, then from its local
 * replica.
 */
async function checkFollowerFetching(kafka: Kafka, cluster: KafkaCluster): Promise<void> {
  await kafka.admin().createTopic({ name: "near", replicasAssignments: [[1, 2, 3]] });
  const fetches: string[] = [];
  const onRequest = (message: unknown): void => {
    const { api, broker } = message as { api: string; broker: string };
    if (api === "Fetch") fetches.push(broker);
  };
  const consumer = kafka.consumer({
    topics: ["near"],
    clientRack: "rack-3",
    autoOffsetReset: "earliest",
  });
  diagnosticsChannel.subscribe("naru:connection:request", onRequest);
  try {
    const send = (): Promise<unknown> => kafka.producer().send({ topic: "near", value: "here" });
    await send();
    let seen = 0;
    for await (const _ of consumer) {
      seen += 1;
      if (seen === 10) break;
      await send();
    }
  } finally {
    diagnosticsChannel.unsubscribe("naru:connection:request", onRequest);
    await consumer.close();
  }
  const [leader, , localReplica] = cluster.bootstrap.split(",");
  assert.deepEqual([...new Set(fetches)], [leader, localReplica]);
  assert.equal(fetches.lastIndexOf(leader!), 0, "the leader was asked again");
}

/** Kills and restarts nodes 2 and 3 alternately. */
class Killer {
  #isStopped = false;
  #kills = 0;
  readonly #done: Promise<void>;

  constructor(cluster: KafkaCluster, admin: Admin) {
    this.#done = this.#run(cluster, admin);
    // `stop` rethrows the error.
    this.#done.catch(() => {});
  }

  async stop(): Promise<number> {
    this.#isStopped = true;
    await this.#done;
    return this.#kills;
  }

  async #run(cluster: KafkaCluster, admin: Admin): Promise<void> {
    for (let nodeId = 2; !this.#isStopped; nodeId = 5 - nodeId) {
      await timers.setTimeout(UPTIME_MS);
      await cluster.killNode(nodeId);
      this.#kills += 1;
      await timers.setTimeout(OUTAGE_MS);
      await cluster.startNode(nodeId);
      // Its replicas must catch up before the next kill, because min.insync.replicas is 2.
      await untilInSync(admin);
    }
  }
}

/** Sends consecutive numbers round-robin to the partitions, without awaiting each send. */
async function produce(kafka: Kafka, count: number): Promise<void> {
  await using producer = kafka.producer({ lingerMs: 5 });
  const sends: Promise<unknown>[] = [];
  for (let number = 0; number < count; number += 1) {
    const partition = number % PARTITION_COUNT;
    sends.push(producer.send({ topic: "numbers", partition, value: String(number) }));
    // Throttle, so that the run spans several kills.
    if (number % 500 === 499) await timers.setTimeout(200);
  }
  await Promise.all(sends);
}

function assertNumbers(records: readonly ConsumerRecord[], count: number): void {
  for (let partition = 0; partition < PARTITION_COUNT; partition += 1) {
    const found = records
      .filter((record) => record.partition === partition)
      .map(({ value }) => Number(value));
    const length = Math.ceil((count - partition) / PARTITION_COUNT);
    const expected = Array.from({ length }, (_, index) => index * PARTITION_COUNT + partition);
    assert.deepEqual(found, expected, `partition ${partition}`);
  }
}

/** Returns the sum of the end offsets of all partitions. */
async function sumEndOffsets(
  kafka: Kafka,
  topic: string,
  isolationLevel: "read_committed" | "read_uncommitted" = "read_committed",
): Promise<number> {
  await using consumer = kafka.consumer({ topics: [], isolationLevel });
  const partitions = Array.from({ length: PARTITION_COUNT }, (_, partition) => {
    return { topic, partition };
  });
  const ends = await consumer.endOffsets(partitions);
  return ends.reduce((sum, { offset }) => sum + offset, 0);
}

async function readAll(kafka: Kafka, topic: string): Promise<ConsumerRecord[]> {
  const options = { autoOffsetReset: "earliest", isolationLevel: "read_committed" } as const;
  await using consumer = kafka.consumer({ ...options, topics: [topic] });
  const records: ConsumerRecord[] = [];
  for await (const batch of consumer.batches({ until: "end" })) records.push(...batch.records);
  return records;
}

/** Checks that two members read every record between them, although one leaves halfway. */
async function readInGroup(
  cluster: KafkaCluster,
  groupProtocol: "classic" | "consumer",
  count: number,
): Promise<void> {
  const seen = new Set<number>();
  const options = { groupProtocol, groupId: `readers-${groupProtocol}`, topics: ["numbers"] };
  const read = async (stopCount: number): Promise<void> => {
    await using kafka = new Kafka({ bootstrapServers: cluster.bootstrap });
    await using consumer = kafka.consumer({ ...options, autoOffsetReset: "earliest" });
    const timer = setInterval(() => seen.size >= stopCount && consumer.stop(), 50);
    try {
      await consumer.forEach((record) => seen.add(Number(record.value)));
    } finally {
      clearInterval(timer);
    }
  };
  await Promise.all([read(count / 2), read(count)]);
  assert.equal(seen.size, count);
}

async function copy(kafka: Kafka, count: number): Promise<void> {
  await using consumer = kafka.consumer({
    groupId: "copier",
    topics: ["numbers"],
    enableAutoCommit: false,
    autoOffsetReset: "earliest",
  });
  await using producer = kafka.producer({ transactionalId: "copier" });
  let copied = 0;
  for await (const batch of consumer.batches()) {
    const records = batch.records.map(({ partition, value }) => {
      return { topic: "copies", partition, value };
    });
    if (await producer.transaction(batch, (tx) => tx.send(records))) copied += records.length;
    if (copied >= count) return;
  }
}
