// Goal: a rebalance waits for records in progress, and no record is lost or processed needlessly.
// Method: Naru's broker and the listeners run on separate simulated machines.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ConsumerKeyOptions, Kafka } from "@naru/client";
import { KafkaListeners, type Handler, type ListenerOptions } from "@naru/listener";
import type { SimulatedRuntime } from "@naru/runtime/simulated";
import { withSimulatedBroker, clientOn } from "@naru/harness/simulation/simulated-broker";
import { sample } from "@naru/harness/test-size";

const kinds: Record<string, ConsumerKeyOptions> = {
  range: {},
  "cooperative-sticky": { partitionAssignmentStrategy: "cooperative-sticky" },
  "the consumer protocol": { groupProtocol: "consumer" },
};
const PARTITIONS = 4;

for (const [kind, consumer] of sample(Object.entries(kinds))) {
  const join = (
    sim: SimulatedRuntime,
    machine: string,
    handler: Handler,
    options: ListenerOptions = {},
  ): KafkaListeners => {
    const listeners = new KafkaListeners(clientOn(sim.node(machine)));
    const all = { autoOffsetReset: "earliest", ...consumer, ...options.consumer } as const;
    listeners.listen("t", { groupId: "g", ...options, consumer: all }, handler);
    return listeners;
  };

  test(`each record is processed once while members join and leave, with ${kind}`, () =>
    withSimulatedBroker(PARTITIONS, async (sim, kafka) => {
      const done: string[] = [];
      const work: Handler = async (message) => {
        await sim.clock.after(30);
        done.push(message);
      };
      const options = { ordering: "key", concurrency: 5 } as const;
      const writing = write(sim, kafka, 600);
      const first = join(sim, "first", work, options);
      await first.start();
      const second = join(sim, "second", work, options);
      await second.start();
      await sim.clock.after(2_000);
      await first.close();
      const third = join(sim, "third", work, options);
      await third.start();
      await writing;
      while (done.length < 600) await sim.clock.after(100);
      await Promise.all([second.close(), third.close()]);
      assert.equal(new Set(done).size, 600);
      assert.equal(done.length, 600);
      const offsets = await kafka.admin().listConsumerGroupOffsets("g");
      assert.equal(
        offsets.reduce((sum, { offset }) => sum + offset, 0),
        600,
      );
    }));

  test(`a rebalance waits for records in progress, with ${kind}`, () =>
    withSimulatedBroker(PARTITIONS, async (sim, kafka) => {
      const events: string[] = [];
      const slow: Handler = async (message) => {
        events.push(`first begins ${message}`);
        await sim.clock.after(60_000);
        events.push(`first ends ${message}`);
      };
      const first = join(sim, "first", slow, { concurrency: PARTITIONS });
      await first.start();
      await write(sim, kafka, 2 * PARTITIONS);
      const second = join(sim, "second", (message) => void events.push(`second ${message}`));
      await second.start();
      while (events.length < 3 * PARTITIONS) await sim.clock.after(1_000);
      const begun = events.flatMap((line) => /begins (.*)/.exec(line)?.[1] ?? []);
      for (const message of begun) {
        assert.ok(!events.includes(`second ${message}`), `${message} comes once`);
      }
      await Promise.all([first.close({ timeoutMs: 100_000 }), second.close()]);
    }));

  test(`a hanging handler delays a rebalance by at most maxPollIntervalMs, with ${kind}`, () =>
    withSimulatedBroker(PARTITIONS, async (sim, kafka) => {
      const events: string[] = [];
      const hang: Handler = async (message, { signal }) => {
        await new Promise((resolve) => {
          signal.addEventListener("abort", resolve);
        });
        events.push(`aborted ${message}`);
      };
      const options = { concurrency: PARTITIONS, consumer: { maxPollIntervalMs: 60_000 } };
      const first = join(sim, "first", hang, options);
      await first.start();
      await write(sim, kafka, PARTITIONS);
      await sim.clock.after(1_000);
      const joinedMs = sim.clock.monotonicMs();
      const second = join(
        sim,
        "second",
        (message) => void events.push(`second ${message}`),
        options,
      );
      await second.start();
      while (events.filter((line) => line.startsWith("second")).length < PARTITIONS / 2) {
        await sim.clock.after(100);
      }
      const tookMs = sim.clock.monotonicMs() - joinedMs;
      assert.ok(tookMs > 40_000 && tookMs < 70_000, `${tookMs} ms`);
      for (const [index, line] of events.entries()) {
        const [who, message] = line.split(" ");
        if (who === "second") assert.ok(events.indexOf(`aborted ${message}`) < index, line);
      }
      await Promise.all([first.close({ timeoutMs: 1_000 }), second.close()]);
    }));

  test(`a record that is being retried in place is retried by the next member, with ${kind}`, () =>
    withSimulatedBroker(PARTITIONS, async (sim, kafka) => {
      const failed = new Set<string>();
      const first = join(sim, "first", (message) => {
        failed.add(message);
        throw new Error("not here");
      });
      await first.start();
      await write(sim, kafka, PARTITIONS);
      while (failed.size < PARTITIONS) await sim.clock.after(100);
      const done: string[] = [];
      const second = join(sim, "second", (message) => void done.push(message));
      await second.start();
      while (done.length < PARTITIONS / 2) await sim.clock.after(100);
      await first.close();
      while (done.length < PARTITIONS) await sim.clock.after(100);
      await second.close();
      assert.deepEqual(done.toSorted(), [...failed].toSorted());
    }));
}

/** Produces numbers from 0 as strings, round-robin over the partitions, with ten keys. */
async function write(sim: SimulatedRuntime, kafka: Kafka, count: number): Promise<void> {
  const producer = kafka.producer();
  for (let number = 0; number < count; number += 1) {
    const partition = number % PARTITIONS;
    await producer.send({ topic: "t", partition, key: `${number % 10}`, value: `${number}` });
    if (count > 100) await sim.clock.after(10);
  }
}
