// Goal: when a log loses its end, a listener processes every record that is left or comes later.
// Method: the only broker loses power, and with it the records that were sent with acks=1.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import {
  KafkaListeners,
  RecordStream,
  type ListenerOptions,
  type OpenRecord,
} from "@naru/listener";
import { silentLogger, type Runtime } from "@naru/runtime";
import { startCluster, type Cluster } from "@naru/testing";

const options = { groupId: "g", consumer: { autoOffsetReset: "earliest" } } as const;
const config = { "offsets.topic.num.partitions": 1 };

const named = (name: string, length: number) => Array.from({ length }, (_, at) => `${name} ${at}`);

class Shop {
  readonly cluster: Cluster;
  readonly kafka: Kafka;
  readonly warnings: string[] = [];

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.kafka = this.connect(cluster.runtime("shop"));
  }

  static async run(program: (shop: Shop) => Promise<void>): Promise<void> {
    const clusterOptions = { seed: 1, brokers: 1, writeBackMs: 300_000, config };
    await using cluster = await startCluster({ time: "virtual", ...clusterOptions });
    await cluster.createTopic("t");
    await cluster.run(() => program(new Shop(cluster)));
  }

  connect(runtime: Runtime): Kafka {
    const logger = { ...silentLogger, warn: (line: string) => void this.warnings.push(line) };
    return new Kafka({ bootstrapServers: this.cluster.bootstrapServers, runtime, logger });
  }

  sleep(ms: number): Promise<void> {
    return this.kafka.runtime.clock.after(ms);
  }

  /** Records with "lost" in their name are not synced. */
  async send(values: readonly string[]): Promise<void> {
    const isLost = values[0]!.startsWith("lost");
    await using producer = this.kafka.producer(isLost ? { acks: 1, enableIdempotence: false } : {});
    await producer.send(values.map((value) => ({ topic: "t", key: value, value })));
  }

  async losePower(): Promise<void> {
    await this.cluster.brokers[0]!.losePower();
    await this.cluster.brokers[0]!.start();
  }

  /** Truncates the log behind a consumer that has a backlog, and checks what it has processed. */
  async truncateBehind(processed: readonly string[]): Promise<void> {
    await this.send(named("kept", 60));
    await this.send(named("lost", 5));
    await this.sleep(500);
    await this.losePower();
    await this.send(named("later", 10));
    await this.sleep(100_000);

    const log = [...named("kept", 60), ...named("later", 10)];
    assert.deepEqual(await this.cluster.values("t"), log);
    assert.deepEqual(processed.toSorted(), log.toSorted());
    assert.equal((await this.kafka.admin().listConsumerGroupOffsets("g"))[0]!.offset, 70);
  }
}

for (const [kind, more] of Object.entries<ListenerOptions>({
  "partition order": {},
  "key order": { ordering: "key", concurrency: 2 },
  "no order": { ordering: "none", concurrency: 2 },
  batches: { batch: true },
  "key-ordered batches": { batch: true, ordering: "key", concurrency: 2 },
  transactions: { transactional: true },
})) {
  test(`a listener with ${kind} processes its backlog once after a truncation`, () =>
    Shop.run(async (shop) => {
      const processed: string[] = [];
      const consumer = { ...options.consumer, maxPollRecords: 2 };
      await new KafkaListeners(shop.kafka)
        .listen("t", { ...options, ...more, consumer } as typeof options, async (messages) => {
          await shop.sleep(700);
          processed.push(...[messages].flat());
        })
        .start();

      await shop.truncateBehind(processed);
    }));
}

test("a RecordStream delivers its backlog once after a truncation", () =>
  Shop.run(async (shop) => {
    const processed: string[] = [];
    const stream = new RecordStream(shop.kafka, "t", options);
    void stream.forEach(async ({ record, done }: OpenRecord) => {
      await shop.sleep(700);
      if (!record.signal.aborted) processed.push(String(record.value));
      done();
    });

    await shop.truncateBehind(processed);
  }));

for (const owner of ["its owner", "the next owner"]) {
  test(`${owner} keeps the completed ranges below a truncation, and none beyond it`, () =>
    Shop.run(async (shop) => {
      const processed: string[] = [];
      let isLocked = true;
      const listen = (kafka: Kafka) =>
        new KafkaListeners(kafka)
          .listen("t", { ...options, ordering: "key", concurrency: 4 }, (value) => {
            if (value === "kept 1" && isLocked) throw new Error("the row is locked");
            processed.push(value);
          })
          .start();
      const machine = shop.cluster.clientMachine("first");
      await listen(shop.connect(machine.runtime));
      await shop.send(named("kept", 4));
      await shop.send(named("lost", 3));
      await shop.sleep(3_000);
      assert.equal(processed.splice(0).length, 6);

      if (owner === "the next owner") machine.kill();
      await shop.losePower();
      await shop.send(named("later", 4));
      if (owner === "the next owner") await listen(shop.kafka);
      await shop.sleep(10_000);
      isLocked = false;
      await shop.sleep(60_000);

      assert.deepEqual(processed, [...named("later", 4), "kept 1"]);
    }));
}

test("a record in progress ends before the partition restarts", () =>
  Shop.run(async (shop) => {
    let row = "";
    await new KafkaListeners(shop.kafka)
      .listen("t", options, async (value) => {
        if (value === "lost 0") await shop.sleep(30_000);
        row = value;
      })
      .start();

    await shop.send(["lost 0"]);
    await shop.sleep(500);
    await shop.losePower();
    await shop.send(["later 0"]);
    await shop.sleep(60_000);

    assert.equal(row, "later 0");
  }));

test("a leader change among skipped offsets is no truncation for the next owner", () =>
  Shop.run(async (shop) => {
    const processed: string[] = [];
    const listener = new KafkaListeners(shop.kafka).listen(
      "t",
      { ...options, ordering: "key", concurrency: 4 },
      (value) => (value === "bad" ? assert.fail("the row is locked") : void processed.push(value)),
    );
    const producer = shop.kafka.producer({ transactionalId: "writer" });
    await producer.transaction(async (transaction) => {
      await transaction.send({ topic: "t", value: "first" });
      await shop.losePower();
    });
    await shop.sleep(1_000);
    await shop.send(["bad", "last"]);

    for (let owner = 0; owner < 2; owner += 1) {
      await listener.start();
      await shop.sleep(3_000);
      await listener.stop();
    }

    assert.deepEqual(processed, ["first", "last"]);
    assert.doesNotMatch(shop.warnings.join("\n"), /truncated/);
  }));
