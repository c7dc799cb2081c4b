import assert from "node:assert/strict";
import { test } from "node:test";
import { metadataCall } from "@naru/protocol/messages/metadata";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { startBroker } from "../src/server/start-broker.ts";
import { DATA_DIR, machineOf, orders } from "./crash-workload.ts";
import { WireClient } from "./wire-client.ts";
import { TestClient } from "./test-client.ts";
import { withSimulatedBroker } from "./world.ts";

// Goal: a client never sees a cluster without brokers, or a topic without a leader.
// Method: a client tries to connect throughout the startup, and requests metadata immediately.
test("a client that connects during startup gets its response once the broker is ready", async () => {
  for (let seed = 0; seed < 10; seed += 1) {
    const sim = simulatedRuntime({ seed });
    const machine = machineOf(sim, sim.node("broker").disk, "life 0");
    const options = { runtime: machine, dataDir: DATA_DIR, host: "broker", insecureListen: true };
    const script = async (): Promise<void> => {
      const first = await startBroker(options);
      const client = await TestClient.connect(sim.network, first.bootstrapServers);
      await client.createTopic("orders");
      await first.close();

      const starting = startBroker({ ...options, port: 9_092 });
      const early = await untilConnected();
      const response = await early.call(metadataCall, { topics: null });
      assert.equal(response.brokers.length, 1);
      assert.equal(response.topics[0]!.partitions[0]!.leaderId, 1);
      await (await starting).close();
    };
    const untilConnected = async (): Promise<WireClient> => {
      for (;;) {
        try {
          return await WireClient.connect(sim.network, "broker:9092");
        } catch {
          await sim.clock.after(0.5);
        }
      }
    };
    await sim.run(script());
  }
});

test("a listener without a host advertises the machine's canonical host name", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const runtime = machineOf(sim, sim.node("broker").disk, "life 0");
  const script = async (listeners: string, advertised: string): Promise<void> => {
    const config = {
      listeners,
      ...(advertised === "" ? {} : { "advertised.listeners": advertised }),
    };
    const options = { runtime, dataDir: DATA_DIR, insecureListen: true, config };
    await using broker = await startBroker(options);
    const client = await WireClient.connect(sim.network, "broker:9092");
    const { brokers } = await client.call(metadataCall, { topics: null });
    const expected = advertised === "" ? "broker" : "proxy";
    assert.deepEqual(
      brokers.map(({ host, port }) => [host, port]),
      [[expected, 9092]],
    );
    assert.equal(broker.advertisedListeners[0]!.host, expected);
    assert.equal(broker.bootstrapServers, "localhost:9092");
  };
  await sim.run(script("PLAINTEXT://:9092", ""));
  await sim.run(script("PLAINTEXT://0.0.0.0:9092", "PLAINTEXT://proxy:9092"));
});

test("a deleted and recreated topic starts at offset 0", async () => {
  // The checkpoints of the deleted topic must not apply to the new one.
  const config = {
    "log.flush.offset.checkpoint.interval.ms": 500,
    "log.flush.start.offset.checkpoint.interval.ms": 500,
  };
  await withSimulatedBroker(
    async (world) => {
      const { client, send, sim, machine } = world;
      await client.createTopic("orders");
      for (let index = 0; index < 5; index += 1) await send(orders, `old ${index}`);
      await client.deleteRecords(orders, 4);
      await sim.clock.after(1_000);
      await client.deleteTopic("orders");
      await client.createTopic("orders");
      assert.deepEqual(await send(orders, "new"), { error: "NONE", baseOffset: 0 });
      const disk = machine.disk.crash();
      machine.crash();
      const again = await world.restart(disk);
      const { records, logStartOffset } = await again.client.fetchAll(orders);
      assert.deepEqual([...records], [[0, "new"]]);
      assert.equal(logStartOffset, 0);
      await again.broker.close();
    },
    { config },
  );
});

test("directories left over from a crash are cleaned up and logged", async () => {
  await withSimulatedBroker(async (world) => {
    const { client, broker, machine } = world;
    await client.createTopic("orders");
    await broker.close();
    const id = "0123456789abcdef0123456789abcdef";
    machine.disk.makeFolder(`/data/orders-7.${id}-delete`);
    machine.disk.makeFolder("/data/half-made-0");
    machine.disk.makeFolder("/data/stranger-0");
    const file = machine.disk.open("/data/stranger-0/00000000000000000000.log", { mode: "new" });
    file.append([Buffer.from("something")]);
    file.close();
    const again = await world.restart();
    const directories = machine.disk.list("/data").filter(({ kind }) => kind === "folder");
    const names = directories.map(({ name }) => name.replace(/[0-9a-f]{32}/, "ID"));
    assert.deepEqual(names, ["__cluster_metadata-0", "orders-0", "stranger-0.ID-stray"]);
    for (const name of [`orders-7.${id}-delete`, "half-made-0", "stranger-0"]) {
      assert.ok(
        again.lines.some((line) => line.includes(`/data/${name}: `)),
        name,
      );
    }
    await again.broker.close();
  });
});

test("corrupt checkpoint files cause no data loss", async () => {
  const config = { "log.flush.offset.checkpoint.interval.ms": 500 };
  await withSimulatedBroker(
    async (world) => {
      const { client, send, sim, machine } = world;
      await client.createTopic("orders");
      await send(orders, "a");
      await sim.clock.after(1_000);
      await send(orders, "b");
      const disk = machine.disk.crash();
      machine.crash();
      const names = ["recovery-point-offset-checkpoint", "log-start-offset-checkpoint"];
      for (const name of names) {
        const file = disk.open(`/data/${name}`, { mode: "any" });
        file.truncate(0);
        file.append([Buffer.from("0\n7\nnonsense")]);
        file.close();
      }
      const again = await world.restart(disk);
      for (const name of names)
        assert.ok(again.lines.some((line) => line.includes(`${name}: the file has`)));
      assert.ok(
        again.lines.some((line) => line.startsWith("orders-0: opened after an unclean stop")),
      );
      assert.deepEqual([...(await again.client.fetchAll(orders)).records.values()], ["a", "b"]);
      await again.broker.close();
    },
    { config },
  );
});

test("a stopped broker does not remove the files of a deleted topic", async () => {
  await withSimulatedBroker(async (world) => {
    const { client, broker, sim, lines } = world;
    await client.createTopic("orders");
    await world.send(orders, "a");
    await client.deleteTopic("orders");
    await broker.close();
    // The next broker removes the leftover files. Then the first broker's deletion delay elapses.
    const again = await world.restart();
    assert.deepEqual(await again.client.topics(), new Map());
    await sim.clock.after(120_000);
    await broker.closed;
    assert.ok(![...lines, ...again.lines].some((line) => line.includes("Stopping the broker:")));
    await again.broker.close();
  });
});
