import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, serdes } from "@naru/client";
import { BROKER } from "@naru/harness/simulation/simulated-broker";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { atLeastOnce, countTopology, input, output, StreamsFixture } from "./test-cluster.ts";

test("by default, a kill between commits counts no record twice", () =>
  StreamsFixture.run(2, async (fixture) => {
    const { builder, counts } = countTopology();
    await fixture.start(builder, { commitIntervalMs: 600_000 });
    await fixture.send([["1", "a"]]);
    fixture.kill();

    const again = await fixture.start(builder);
    await fixture.send([["2", "a"]]);
    assert.equal(await again.store(counts).get("a"), 2);
  }));

test("an idle application commits nothing, and sends no more requests than with at-least-once", async () => {
  const idleRequests = async (options: object): Promise<string[]> => {
    const apis: string[] = [];
    await StreamsFixture.run(
      2,
      async (fixture) => {
        await fixture.start(countTopology().builder, options);
        await fixture.send([["1", "a"]]);
        await fixture.sim.clock.after(65_000);
        apis.length = 0;
        await fixture.sim.clock.after(60_000);
      },
      {},
      (request) => (apis.push(request.api), request.handle()),
    );
    return apis;
  };

  const [actual, expected] = [await idleRequests({}), await idleRequests(atLeastOnce)];
  assert.deepEqual(new Set(actual), new Set(expected));
  assert.doesNotMatch(actual.join(), /Commit|Txn/);
  assert.ok(actual.length <= expected.length + 1, `${actual.length} and ${expected.length}`);
});

test("client options that prevent transactions are rejected, and the error names at_least_once", () =>
  StreamsFixture.run(1, async (fixture) => {
    for (const options of [
      { consumer: { isolationLevel: "read_uncommitted" } },
      { producer: { enableIdempotence: false } },
      { producer: { retries: 0 } },
    ] as const) {
      const { builder } = countTopology();
      assert.throws(() => fixture.create(builder, options), /processingGuarantee: "at_least_once"/);
      fixture.create(builder, { ...options, ...atLeastOnce });
    }
  }));

test("defaults for all of a client's producers and consumers do not prevent transactions", () =>
  StreamsFixture.run(1, async (fixture) => {
    const kafka = new Kafka({
      bootstrapServers: `${BROKER}:9092`,
      runtime: fixture.sim.node("app"),
      producer: { enableIdempotence: false, retries: 0, maxInFlightRequestsPerConnection: 10 },
      consumer: { isolationLevel: "read_uncommitted" },
    });
    const builder = new StreamsBuilder();
    builder.stream(input).to(output);
    await new KafkaStreams(kafka, builder, { applicationId: "app" }).start();
    await fixture.send([["k", "v"]]);
    assert.deepEqual(await fixture.results(), ["k=v"]);
  }));

test("a punctuator that writes nothing causes no commit", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    let callCount = 0;
    builder
      .stream(input)
      .process<string, string>((context) => {
        context.schedule(1_000, "wallClockTime", () => {
          if ((callCount += 1) === 30) context.forward({ key: "k", value: "v" });
        });
        return { process() {} };
      })
      .to(output);

    const streams = await fixture.start(builder);
    await fixture.sim.clock.after(60_000);
    assert.deepEqual(await fixture.results(), ["k=v"]);
    assert.equal(streams.metrics()["commit-total"], 2);
  }));

test("a store on disk without a changelog requires an explicit guarantee", () =>
  StreamsFixture.run(1, async (fixture) => {
    const create = (type: "disk" | "memory", options = {}) => {
      const builder = new StreamsBuilder();
      builder.table(input, { store: { name: "rows", type, logging: false } });
      return fixture.create(builder, options);
    };
    assert.throws(() => create("disk"), /Store rows has logging: false.*set processingGuarantee/);
    create("disk", atLeastOnce);
    create("memory");
  }));

test("many oversized results abort one transaction, and the other results are committed", () =>
  StreamsFixture.run(
    1,
    async (fixture) => {
      await fixture.send(Array.from({ length: 30 }, (_, at) => [`${at}`, "v"]));
      const builder = new StreamsBuilder();
      builder
        .stream(input)
        .mapValues(
          (value, key) => (Number(key) % 2 === 0 ? value : "x".repeat(20_000 + Number(key))),
          {
            value: serdes.string,
          },
        )
        .to(output);

      const streams = await fixture.start(builder, { productionExceptionHandler: "continue" });
      await fixture.sim.clock.after(2_000);
      assert.equal((await fixture.results()).length, 15);
      assert.equal(streams.metrics()["task-created-total"], 2);
    },
    { "message.max.bytes": 10_000 },
  ));

test("a record whose session cannot be serialized is skipped, and the session is kept", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    builder
      .stream(input)
      .mapValues(Number, { value: serdes.json<number>() })
      .groupByKey()
      .windowedBy({ inactivityGapMs: 60_000, graceMs: 0 })
      .reduce((sum, each) => sum + each)
      .toStream(({ key }) => key)
      .filter((_key, sum) => sum !== null)
      .mapValues(String)
      .to(output);

    await fixture.start(builder, { processingExceptionHandler: "continue" });
    for (const value of ["1", "bad", "2"]) await fixture.send([["k", value]]);
    assert.equal((await fixture.results()).at(-1), "k=3");
  }));
