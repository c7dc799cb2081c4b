import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { apiVersionsCall, SOFTWARE } from "@naru/connection";
import { apis } from "@naru/protocol";
import { Producer } from "../producer/producer.ts";
import { startLeaders } from "../producer/scripted-leaders.fixture.ts";

async function connect(connectionsMaxIdleMs: number) {
  const [brokers, leaders] = await startLeaders([1], { networkLatencyMsMax: 0 });
  const machine = brokers.sim.node("app");
  const client = brokers.client({ runtime: machine, connectionsMaxIdleMs });
  const connection = await brokers.run(Promise.resolve(client.connection(1, "held")));
  const use = () => brokers.run(connection.request(apiVersionsCall, SOFTWARE));
  return { brokers, leaders, machine, client, connection, use };
}

describe("connections.max.idle.ms", () => {
  test("does not close a connection whose owner keeps sending on it", async () => {
    const { brokers, connection, use } = await connect(10_000);
    for (let count = 0; count < 10; count += 1) {
      await brokers.pass(9_000);
      await use();
    }
    assert.equal(connection.isOpen, true);
  });

  test("counts from the last response", async () => {
    const { brokers, connection, use } = await connect(10_000);
    await brokers.pass(1_000);
    await use();

    await brokers.pass(9_990);
    assert.equal(connection.isOpen, true);
    await brokers.pass(20);
    assert.equal(connection.isOpen, false);
  });

  test("counts sends with acks=0 as traffic", async () => {
    const { brokers, client } = await connect(10_000);
    const producer = new Producer(client, { acks: "0" });
    const counts = new Set<number>();
    for (let count = 0; count < 5; count += 1) {
      await brokers.run(producer.send({ topic: "t", value: "v" }));
      await brokers.pass(9_000);
      counts.add(brokers.connectionCount);
    }
    assert.equal(counts.size, 1);
  });

  test("applies to the first request after a suspension, before any timer has fired", async () => {
    const { brokers, machine, client, connection } = await connect(10_000);
    machine.pause();
    await brokers.pass(60_000);
    assert.notEqual(client.connection(1, "held"), connection);
  });

  test("of 0 still allows requests", async () => {
    const { brokers, leaders, client } = await connect(0);
    brokers.roundTripMs = 20;
    await brokers.run(new Producer(client).send({ topic: "t", value: "v" }));
    assert.deepEqual(leaders.values, ["v"]);
  });
});

test("a timeout replaces the broker's idle connections, but not under their owners", async () => {
  const { brokers, client, connection, use } = await connect(-1);
  brokers.on(apis.Metadata, async () => "silent");
  await assert.rejects(brokers.run(client.refresh([])), { code: "TIMED_OUT" });

  await use();
  assert.notEqual(client.connection(1, "held"), connection);
});

test("a process that was suspended reads a response before it declares a timeout", async () => {
  const { brokers, leaders, machine, client } = await connect(-1);
  leaders.delayMs = 1_000;
  const sent = new Producer(client).send({ topic: "t", value: "v" });
  await brokers.pass(500);

  machine.pause();
  await brokers.pass(600_000);
  machine.resume();

  assert.equal((await brokers.run(sent)).offset, 0);
  assert.deepEqual([leaders.values, brokers.warnings], [["v"], []]);
});
