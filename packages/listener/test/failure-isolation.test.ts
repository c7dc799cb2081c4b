// Goal: a failure on one partition blocks no other partition, loses no record, and is logged.
// Method: Naru's broker and the listeners run in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ConsumerKeyOptions } from "@naru/client";
import { KafkaListeners, KafkaTemplate } from "@naru/listener";
import { simulatedRuntime, type SimulatedNode } from "@naru/runtime/simulated";
import {
  withSimulatedBroker,
  BROKER,
  clientOn,
  startBrokerOn,
} from "@naru/harness/simulation/simulated-broker";
import { slow } from "@naru/harness/test-size";

test("a listener skips deleted records and resumes at the first remaining one", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const { seen, listeners, logged } = listening(sim.node("one"), "latest");
    await listeners.start();
    const template = new KafkaTemplate(kafka);
    await template.send("t", "0");
    while (seen.length < 1) await sim.clock.after(100);
    await listeners.close();
    for (const message of ["1", "2", "3", "4"]) await template.send("t", message);
    await kafka.admin().deleteRecords([{ topic: "t", partition: 0, beforeOffset: 3 }]);
    await listeners.start();
    while (seen.length < 3) await sim.clock.after(100);
    await listeners.close();
    assert.deepEqual(seen, ["0", "3", "4"]);
    assert.match(logged(), /t-0: offset 1 is out of range\. Resetting to offset 3/);
  }));

test("a corrupt batch stops only its own partition, until it can be read", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  await sim.run(async () => {
    const machine = sim.node(BROKER);
    const broker = await startBrokerOn(machine);
    const kafka = clientOn(sim.node("writer"));
    await kafka.admin().createTopic({ name: "t", numPartitions: 2 });
    const template = new KafkaTemplate(kafka);
    for (const message of ["a", "b"]) await template.send("t", 0, null, message);
    for (const message of ["c", "d"]) await template.send("t", 1, null, message);
    await broker.close();
    const flip = (): void => {
      const log = machine.disk.open("/data/t-0/00000000000000000000.log", { mode: "existing" });
      const last = Buffer.alloc(1);
      log.readAt(last, log.bytes - 2);
      log.writeAt(Buffer.of(last[0]! ^ 1), log.bytes - 2);
      log.close();
    };
    flip();
    const again = await startBrokerOn(machine);
    const { seen, listeners, logged } = listening(sim.node("reader"), "earliest");
    await listeners.start();
    await template.send("t", 1, null, "e");
    while (seen.length < 4) await sim.clock.after(100);
    assert.deepEqual(seen.toSorted(), ["a", "c", "d", "e"]);
    while (logged() === "") await sim.clock.after(10);
    assert.match(logged(), /t-0 cannot be read\. Retrying in 30000 ms.*CRC/);
    await sim.clock.after(100_000);
    assert.equal(logged().match(/cannot be read/g)?.length, 1);
    flip();
    while (seen.length < 5) await sim.clock.after(100);
    assert.equal(seen.at(-1), "b");
    await listeners.close();
    await again.close();
  });
});

test("a deleted topic does not block the commits of another topic", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    await kafka.admin().createTopic({ name: "u", numPartitions: 1 });
    const { seen, listeners } = listening(sim.node("one"), "earliest", ["t", "u"]);
    await listeners.start();
    const template = new KafkaTemplate(kafka);
    await template.send("u", "gone");
    while (seen.length < 1) await sim.clock.after(10);
    await kafka.admin().deleteTopic("u");
    await template.send("t", "stays");
    while (seen.length < 2) await sim.clock.after(10);
    await sim.clock.after(5_000);
    const [offset] = await kafka.admin().listConsumerGroupOffsets("g");
    assert.deepEqual([offset?.topic, offset?.offset], ["t", 1]);
    await listeners.close();
  }));

test("a listener fenced by another static member stops and logs an error", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const options = { groupInstanceId: "the only one" };
    const first = listening(sim.node("first"), "earliest", ["t"], options);
    await first.listeners.start();
    const second = listening(sim.node("second"), "earliest", ["t"], options);
    await second.listeners.start();
    while (!first.logged().includes("stopped until it is restarted")) {
      await sim.clock.after(100);
    }
    await new KafkaTemplate(kafka).send("t", "x");
    while (second.seen.length === 0) await sim.clock.after(100);
    await sim.clock.after(100_000);
    assert.deepEqual(first.seen, []);
    await Promise.all([first.listeners.close(), second.listeners.close()]);
  }));

/** Creates a listener on its own machine, and collects its messages and log lines. */
function listening(
  machine: SimulatedNode,
  autoOffsetReset: string,
  topics = ["t"],
  more: ConsumerKeyOptions = {},
): { seen: string[]; listeners: KafkaListeners; logged: () => string } {
  const lines: string[] = [];
  const write = (line: string): void => void lines.push(line);
  const logger = { error: write, warn: write, info() {}, debug() {} };
  const listeners = new KafkaListeners(clientOn(machine, logger));
  const seen: string[] = [];
  const options = { groupId: "g", consumer: { autoOffsetReset, ...more } };
  listeners.listen(topics, options, (message) => void seen.push(message));
  return { seen, listeners, logged: () => lines.join("\n") };
}

test("a slow partition whose buffer is full does not block other partitions", slow, () =>
  withSimulatedBroker(2, async (sim, kafka) => {
    const producer = kafka.producer();
    const value = "x".repeat(1_000);
    for (const partition of [0, 1]) {
      await producer.send(Array.from({ length: 2_000 }, () => ({ topic: "t", partition, value })));
    }
    const listeners = new KafkaListeners(clientOn(sim.node("one")));
    const options = {
      groupId: "g",
      concurrency: 2,
      maxBufferedBytes: 400_000,
      consumer: { maxPollRecords: 50, autoOffsetReset: "earliest" },
    } as const;
    const done = [0, 0];
    listeners.listen("t", options, async (_, { partition }) => {
      if (partition === 0) await sim.clock.after(1_000);
      done[partition]! += 1;
    });
    await listeners.start();
    while (done[1]! < 2_000) await sim.clock.after(100);
    assert.ok(done[0]! < 100, `${done[0]} of the slow partition`);
    while (done[0]! < 200) await sim.clock.after(1_000);
    await listeners.close();
  }),
);
