// Goal: a member keeps its guarantees while other members join and its own processing is slow.
// Method: Naru's broker and the members run in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  diagnostics,
  type Consumer,
  type ConsumerOptions,
  type Kafka,
  type PartitionAssignor,
  type TopicPartition,
} from "@naru/client";
import type { SimulatedRuntime } from "@naru/runtime/simulated";
import { withMaxVersions } from "@naru/harness/simulation/imitated-brokers";
import { withSimulatedBroker, clientOn } from "@naru/harness/simulation/simulated-broker";
import { sample } from "@naru/harness/test-size";

const kinds = {
  range: { options: {}, keepsReading: false },
  "cooperative-sticky": {
    options: { partitionAssignmentStrategy: "cooperative-sticky" },
    keepsReading: true,
  },
  "the consumer protocol": { options: { groupProtocol: "consumer" }, keepsReading: true },
} as const;
const PARTITIONS = 4;
const RECORDS = 1_000;

for (const [kind, { options, keepsReading }] of sample(Object.entries(kinds))) {
  test(`partitions move only after onPartitionsRevoked returns, without duplicates, with ${kind}`, async () => {
    await withSimulatedBroker(PARTITIONS, async (sim, kafka) => {
      const read: string[] = [];
      const leaving = new Set<number>();
      let readMeanwhile = 0;
      // This is the only commit, so it determines where the next owner starts.
      const onPartitionsRevoked = async (gone: readonly TopicPartition[]): Promise<void> => {
        for (const { partition } of gone) leaving.add(partition);
        await sim.clock.after(2_000);
        await first.commit();
        leaving.clear();
      };
      const loop = async (consumer: Consumer): Promise<void> => {
        for await (const { partition, offset } of consumer) {
          assert.ok(
            !leaving.has(partition),
            `t-${partition} was delivered while it was being revoked`,
          );
          if (leaving.size > 0) readMeanwhile += 1;
          read.push(`${partition}-${offset}`);
          await sim.clock.after(20);
        }
      };
      const first = member(sim, "first", {
        ...options,
        enableAutoCommit: false,
        onPartitionsRevoked,
      });
      const second = member(sim, "second", options);
      const loops = [loop(first)];
      const writing = write(sim, kafka);
      await sim.clock.after(5_000);
      loops.push(loop(second));
      await writing;
      while (read.length < RECORDS) await sim.clock.after(100);
      assert.equal(second.assignment().length, PARTITIONS / 2);
      assert.equal(
        readMeanwhile > 0,
        keepsReading,
        "retained partitions are consumed in a rebalance",
      );
      await Promise.all([first.close(), second.close(), ...loops]);
      assert.equal(new Set(read).size, RECORDS);
      assert.equal(read.length, RECORDS);
    });
  });

  test(`a member stays in its group while one record takes longer than the session timeout, with ${kind}`, async () => {
    await withSimulatedBroker(PARTITIONS, async (sim, kafka) => {
      await kafka.producer().send(["a", "b"].map((value) => ({ topic: "t", partition: 0, value })));
      const events: string[] = [];
      const consumer = member(sim, "slow", {
        ...options,
        onPartitionsAssigned: () => void events.push("assigned"),
        onPartitionsRevoked: () => void events.push("revoked"),
        onPartitionsLost: () => void events.push("lost"),
      });
      for await (const { value } of consumer) {
        events.push(String(value));
        await sim.clock.after(200_000);
        if (String(value) === "b") break;
      }
      assert.deepEqual(events, ["assigned", "a", "b"]);
    });
  });

  test(`a restarted static member regains its partitions without affecting other members, with ${kind}`, async () => {
    await withSimulatedBroker(PARTITIONS, async (sim) => {
      const changes: string[] = [];
      const start = async (groupInstanceId: string): Promise<Consumer> => {
        const recordChange = (what: string) => (): void => {
          changes.push(`${groupInstanceId} ${what}`);
        };
        const consumer = member(sim, groupInstanceId, {
          ...options,
          groupInstanceId,
          onPartitionsAssigned: recordChange("assigned"),
          onPartitionsRevoked: recordChange("revoked"),
          onPartitionsLost: recordChange("lost"),
        });
        await consumer.poll({ timeoutMs: 20_000 });
        return consumer;
      };
      const [one, two] = await Promise.all([start("one"), start("two")]);
      const before = one.assignment();
      assert.equal(before.length, PARTITIONS / 2);
      changes.length = 0;
      await one.close();
      const again = await start("one");
      assert.deepEqual(again.assignment(), before);
      assert.deepEqual(changes, ["one revoked", "one assigned"]);
      await Promise.all([again.close(), two.close()]);
    });
  });
}

function member(sim: SimulatedRuntime, machine: string, options: ConsumerOptions): Consumer {
  const common = {
    groupId: "g",
    enableAutoCommit: true,
    topics: ["t"],
    autoOffsetReset: "earliest",
  } as const;
  return clientOn(sim.node(machine)).consumer({ ...common, ...options });
}

async function write(sim: SimulatedRuntime, kafka: Kafka): Promise<void> {
  const producer = kafka.producer();
  for (let number = 0; number < RECORDS; number += 1) {
    await producer.send({ topic: "t", partition: number % PARTITIONS, value: "x" });
    await sim.clock.after(15);
  }
}

// Covers the scenario of librdkafka issues 1802 and 5111.
for (const [kind, { options }] of Object.entries(kinds)) {
  test(`only the partitions that a member keeps stay paused across rebalances, with ${kind}`, async () => {
    await withSimulatedBroker(PARTITIONS, async (sim, kafka) => {
      const read: number[] = [];
      const loop = async (consumer: Consumer): Promise<void> => {
        for await (const { partition } of consumer) read.push(partition);
      };
      const [first, second] = [member(sim, "first", options), member(sim, "second", options)];
      const loops = [loop(first)];
      await sim.clock.after(20_000);
      first.pause(...first.assignment());
      const send = () =>
        kafka
          .producer()
          .send([0, 1, 2, 3].map((partition) => ({ topic: "t", partition, value: "v" })));
      await send();
      loops.push(loop(second));
      await sim.clock.after(30_000);
      const moved = second.assignment().map(({ partition }) => partition);
      assert.deepEqual(
        read.splice(0).toSorted((a, b) => a - b),
        moved.toSorted((a, b) => a - b),
      );
      await second.close();
      await send();
      await sim.clock.after(30_000);
      assert.deepEqual(
        read.splice(0).toSorted((a, b) => a - b),
        moved.toSorted((a, b) => a - b),
      );
      first.resume(...first.paused());
      await sim.clock.after(5_000);
      assert.equal(read.length, 4);
      await Promise.all([first.close(), ...loops]);
    });
  });
}

const oneOffsetsPartition = { config: { "offsets.topic.num.partitions": 1 } };
const indexesOf = (consumer: Consumer) =>
  consumer
    .assignment()
    .map(({ partition }) => partition)
    .toSorted((a, b) => a - b);

for (const groupProtocol of ["classic", "consumer"] as const) {
  test(`a RegExp subscription reads the matching topics with the ${groupProtocol} protocol`, () =>
    withSimulatedBroker(
      1,
      async (sim, kafka) => {
        await kafka.producer().send(["t", "t2", "u"].map((topic) => ({ topic, value: "v" })));
        const consumer = member(sim, "first", { topics: /^t/, groupProtocol });

        const topics: string[] = [];
        for (let polls = 0; polls < 3; polls += 1)
          topics.push(...(await consumer.poll({ timeoutMs: 10_000 })).map(({ topic }) => topic));
        assert.deepEqual(topics.toSorted(), ["t", "t2"]);
      },
      oneOffsetsPartition,
    ));
}

test("a pattern subscription is rejected unless the broker can match it", () =>
  withSimulatedBroker(1, async (sim) => {
    assert.throws(() => member(sim, "first", { topics: { pattern: "t" } }), /use a RegExp/);
  }));

test("the consumer protocol fails on a broker that does not support it", () =>
  withSimulatedBroker(
    1,
    async (sim) => {
      const consumer = member(sim, "first", { groupProtocol: "consumer" });
      await assert.rejects(consumer.poll({ timeoutMs: 20_000 }), { code: "UNSUPPORTED_VERSION" });
    },
    { ...oneOffsetsPartition, imitation: withMaxVersions({ ConsumerGroupHeartbeat: -1 }) },
  ));

test("a custom assignor decides the assignment, and its user data reaches the member", () =>
  withSimulatedBroker(
    PARTITIONS,
    async (sim) => {
      const received: string[] = [];
      const assignor: PartitionAssignor = {
        name: "range",
        assign: ({ members }) => new Map([[members[0]!.memberId, [{ topic: "t", partition: 2 }]]]),
        assignmentUserData: () => Buffer.from("standby"),
        onAssignment: ({ userData }) => void received.push(Buffer.from(userData!).toString()),
      };
      const consumer = member(sim, "first", { partitionAssignmentStrategy: [assignor] });
      await consumer.poll({ timeoutMs: 10_000 });

      assert.deepEqual([indexesOf(consumer), received], [[2], ["standby"]]);
    },
    oneOffsetsPartition,
  ));

test("a cooperative assignor may not move a partition that its owner has not revoked", () =>
  withSimulatedBroker(
    1,
    async (sim) => {
      const assignor: PartitionAssignor = {
        name: "hasty",
        isCooperative: true,
        assign({ members }) {
          const { memberId } = members.find(({ ownedPartitions }) => ownedPartitions.length === 0)!;
          return new Map([[memberId, [{ topic: "t", partition: 0 }]]]);
        },
      };
      const options = { partitionAssignmentStrategy: [assignor] };
      const [leader, other] = [member(sim, "leader", options), member(sim, "other", options)];
      await leader.poll({ timeoutMs: 10_000 });

      const joining = other.poll({ timeoutMs: 20_000 });
      await assert.rejects(
        leader.poll({ timeoutMs: 20_000 }),
        /hasty: it assigned t-0 to .* owns it/,
      );
      await joining;
    },
    oneOffsetsPartition,
  ));

test("the rebalance channel reports each assignment and revocation", () =>
  withSimulatedBroker(
    1,
    async (sim) => {
      const messages: unknown[] = [];
      const record = (message: unknown): void => void messages.push(message);
      const channel = diagnostics["naru:client:rebalance"];
      channel.subscribe(record);
      try {
        await using consumer = member(sim, "first", {});
        await consumer.poll({ timeoutMs: 10_000 });
      } finally {
        channel.unsubscribe(record);
      }

      const partitions = [{ topic: "t", partition: 0 }];
      assert.deepEqual(
        messages,
        ["assigned", "revoked"].map((kind) => ({ groupId: "g", kind, partitions })),
      );
    },
    oneOffsetsPartition,
  ));
