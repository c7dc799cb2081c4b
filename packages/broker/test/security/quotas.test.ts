import assert from "node:assert/strict";
import { test } from "node:test";
import type { TestAcl } from "@naru/broker";
import type { ProduceResponse } from "@naru/protocol/messages/produce";
import type { SimulatedRuntime } from "@naru/runtime/simulated";
import type { RawSession } from "@naru/harness/security/raw-session";
import { slow } from "@naru/harness/test-size";
import { batchOf, textRecord } from "@naru/harness/wire/topic";
import { withSecureBroker } from "./simulated-secure-broker.ts";

const acls: TestAcl[] = [{ user: "*", allow: ["ALL"], topic: "*" }];
const groupAcl: TestAcl = { user: "*", allow: ["READ"], group: "g" };

async function produceBytes(talk: RawSession, bytes: number): Promise<number> {
  const partitionData = [{ index: 0, records: batchOf([textRecord(null, "x".repeat(bytes))]) }];
  const request = { acks: 1, timeoutMs: 1_000, topicData: [{ name: "orders-a", partitionData }] };
  return (await talk.send<ProduceResponse>("Produce", request, 12)).throttleTimeMs;
}

/** Returns the simulated duration of `work`, rounded to seconds. */
async function secondsOf({ clock }: SimulatedRuntime, work: Promise<unknown>): Promise<number> {
  const beganMs = clock.monotonicMs();
  await work;
  return Math.round((clock.monotonicMs() - beganMs) / 1_000);
}

test("a producer over its quota gets an immediate response, and its connection is then muted", () =>
  withSecureBroker({ acls }, async ({ admin, openSession, sim }) => {
    await admin.alterClientQuotas([
      { entity: { user: null }, quotas: { producer_byte_rate: 1_000 } },
    ]);
    const [first, second, bob] = [
      await openSession("alice"),
      await openSession("alice"),
      await openSession("bob"),
    ];
    assert.equal(await produceBytes(first, 9_000), 0);
    const throttled = produceBytes(second, 9_000);
    assert.equal(await secondsOf(sim, throttled), 0);
    assert.equal(Math.round((await throttled) / 1_000), 8);
    assert.equal(await produceBytes(bob, 9_000), 0);
    assert.equal(await secondsOf(sim, second.probe()), 8);
  }));

test("a consumer receives all records, at the rate of its quota", () =>
  withSecureBroker({ acls }, async ({ admin, openSession, sim, client }) => {
    const bob = await openSession("bob");
    for (let count = 0; count < 50; count += 1) await produceBytes(bob, 2_000);
    await admin.alterClientQuotas([
      { entity: { user: "alice" }, quotas: { consumer_byte_rate: 1_000 } },
    ]);
    await using kafka = client("alice");
    const records = kafka
      .consumer({ topics: ["orders-a"], autoOffsetReset: "earliest" })
      .records({ until: "end" });
    const offsets: number[] = [];
    const read = async (): Promise<void> => {
      for await (const { offset } of records) offsets.push(offset);
    };
    const seconds = await secondsOf(sim, read());
    assert.equal(offsets.length, 50);
    assert.ok(seconds >= 90 && seconds < 200, `${seconds} s for 100 KB at 1 KB/s`);
  }));

test("a share consumer receives each record once, at the rate of its quota", slow, () =>
  withSecureBroker({ acls: [...acls, groupAcl] }, async ({ admin, openSession, sim, client }) => {
    const bob = await openSession("bob");
    for (let count = 0; count < 50; count += 1) await produceBytes(bob, 2_000);
    await admin.alterShareGroupOffsets("g", [{ topic: "orders-a", partition: 0, startOffset: 0 }]);
    await admin.alterClientQuotas([
      { entity: { user: "alice" }, quotas: { consumer_byte_rate: 1_000 } },
    ]);
    await using kafka = client("alice");
    const read = async (): Promise<void> => {
      for await (const record of kafka.shareConsumer({
        groupId: "g",
        topics: ["orders-a"],
        shareAcknowledgementMode: "implicit",
      })) {
        assert.equal(record.deliveryCount, 1);
        if (record.offset === 49) break;
      }
    };
    const seconds = await secondsOf(sim, read());
    assert.ok(seconds >= 60 && seconds < 200, `${seconds} s for 100 KB at 1 KB/s`);
  }),
);

test("CreateTopics is rejected when the mutation quota is exceeded, but old versions are only delayed", () =>
  withSecureBroker({ acls }, async ({ admin, openSession, sim }) => {
    await admin.alterClientQuotas([
      { entity: { user: "alice" }, quotas: { controller_mutation_rate: 1 } },
    ]);
    const alice = await openSession("alice");
    const create = (name: string, version?: number): Promise<string> =>
      alice.errorsOf(
        "CreateTopics",
        {
          topics: [{ name, numPartitions: 15, replicationFactor: 1, assignments: [], configs: [] }],
          validateOnly: true,
        },
        version,
      );
    assert.deepEqual([await create("a"), await create("b")], ["NONE", "THROTTLING_QUOTA_EXCEEDED"]);
    assert.equal(await secondsOf(sim, alice.probe()), 4);
    assert.equal(await create("c", 5), "NONE");
    assert.equal(await secondsOf(sim, alice.probe()), 15);
  }));

test("connections that exceed the connection_creation_rate of their IP address are closed", () =>
  withSecureBroker({}, async ({ admin, openSession }) => {
    await admin.alterClientQuotas([
      { entity: { ip: null }, quotas: { connection_creation_rate: 1 } },
    ]);
    const responses = await Promise.all(
      Array.from({ length: 15 }, async () => (await openSession("alice")).probe()),
    );
    assert.equal(responses.filter((response) => response === "closed").length, 5);
  }));

test("per-IP connection limits accept a host name, and an unresolvable name is logged", (context) =>
  withSecureBroker({}, async ({ admin, openSession, sim, lines }) => {
    context.mock.method(sim.network, "addressesOf", async (name: string) =>
      name === "shop.example" ? ["localhost"] : [],
    );
    const quotas = { connection_creation_rate: 1 };
    await admin.alterClientQuotas([{ entity: { ip: "shop.example" }, quotas }]);
    await Promise.all(Array.from({ length: 15 }, () => openSession("alice")));
    assert.match(lines.join(), /quota of 1 connections per second/);
    const set = { "max.connections.per.ip.overrides": "gone.example:9,shop.example:2" };
    await admin.incrementalAlterConfigs([{ type: "broker", name: "", set }]);
    await openSession("alice");
    assert.match(lines.join(), /gone\.example could not be resolved.*the limit is 2/);
  }));

for (const key of [
  "max.connection.creation.rate",
  "listener.name.plaintext.max.connection.creation.rate",
]) {
  test(`connections that exceed ${key} are delayed`, () =>
    withSecureBroker({ config: { [key]: 2 } }, async ({ openSession, sim }) => {
      await sim.clock.after(20_000);
      const responses = Promise.all(
        Array.from({ length: 30 }, async () => (await openSession("alice")).probe()),
      );
      assert.equal(await secondsOf(sim, responses), 5);
      assert.deepEqual(new Set(await responses), new Set(["NONE"]));
    }));
}

test("max.connections can be set per listener", () =>
  withSecureBroker(
    { config: { "listener.name.plaintext.max.connections": 5 } },
    async ({ openSession, lines }) => {
      for (let count = 0; count < 5; count += 1) await openSession("alice");
      assert.match(lines.join(), /5 connections are open on PLAINTEXT/);
    },
  ));
