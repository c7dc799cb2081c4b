// Goal: each acknowledged record is written exactly once and in order, despite connection failures
// and leader changes.
// Method: a seed chooses faults, partitions and pauses. The scripted leaders validate sequence
// numbers as Kafka does.
import assert from "node:assert/strict";
import type { Random } from "@naru/runtime";
import { Producer } from "./producer.ts";
import { startLeaders, type Fault } from "./scripted-leaders.fixture.ts";

const passing: readonly Fault[] = [
  "NONE",
  "NONE",
  "NONE",
  "hang-up",
  "lost",
  "silent",
  "NOT_LEADER_OR_FOLLOWER",
  "NOT_ENOUGH_REPLICAS",
  "REQUEST_TIMED_OUT",
];

function draw<T>(random: Random, from: readonly T[]): T {
  return from[random.integer(from.length)]!;
}

export async function runWithFaults(seed: number): Promise<void> {
  const [cluster, leaders] = await startLeaders([1, 2, 1], { brokerCount: 2, seed });
  const { random, clock } = cluster.sim;
  const client = cluster.client({ requestTimeoutMs: 2_000 });
  const producer = new Producer(client, { batchSize: 120, requestTimeoutMs: 2_000 });
  const sent: { readonly partition: number; readonly value: string }[] = [];
  const sends: Promise<unknown>[] = [];
  for (let count = 0; count < 200; count += 1) {
    if (random.integer(3) === 0) leaders.errors.push(draw(random, passing));
    if (random.integer(40) === 0)
      cluster.topics.set("t", { leaders: [1, 2, 1 + random.integer(2)] });
    const record = { partition: random.integer(3), value: `v${count}` };
    sent.push(record);
    sends.push(producer.send({ topic: "t", ...record }));
    if (random.integer(4) === 0) await cluster.run(clock.after(random.integer(20)));
  }
  await cluster.run(Promise.all(sends));
  await cluster.run(producer.close());
  client.close();
  for (const partition of [0, 1, 2]) {
    const expected = sent.filter((each) => each.partition === partition).map(({ value }) => value);
    assert.deepEqual(leaders.written.get(partition) ?? [], expected, `seed ${seed}`);
  }
}
