import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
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
