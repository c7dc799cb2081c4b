import assert from "node:assert/strict";
import { test } from "node:test";
import { StreamsBuilder, StreamsError } from "@naru/streams";
import { MemoryStorage } from "../src/state/storage.ts";
import { input, StreamsFixture } from "./test-cluster.ts";

test("the rows of a global table's checkpoint delay the next one", () =>
  StreamsFixture.run(1, async (fixture) => {
    const storage = new MemoryStorage();
    const builder = new StreamsBuilder();
    builder.globalTable(input, { store: "rows" });
    await fixture.send(Array.from({ length: 2_000 }, (_, index) => [`${index}`, ""]));
    await using _streams = await fixture.start(builder, { openStorage: () => storage });

    await fixture.send([["later", ""]]);
    await fixture.sim.clock.after(15_000);
    assert.equal(storage.checkpoint?.offsets[0], 2_000);

    await fixture.sim.clock.after(8_000);
    assert.equal(storage.checkpoint?.offsets[0], 2_001);
  }));

test("a global table detects that its store has failed, without waiting for a checkpoint", (context) =>
  StreamsFixture.run(1, async (fixture) => {
    const storage = new MemoryStorage();
    const builder = new StreamsBuilder();
    builder.globalTable(input, { store: "rows" });
    await fixture.send(Array.from({ length: 2_000 }, (_, index) => [`${index}`, ""]));
    const streams = await fixture.start(builder, { openStorage: () => storage });
    await fixture.sim.clock.after(1_000);

    context.mock.method(storage, "get", () => {
      throw new StreamsError("STORE_FAILED", "The disk is full.");
    });
    const ended = Promise.race([streams.ended, fixture.sim.clock.after(5_000)]);
    await assert.rejects(ended, { code: "STORE_FAILED" });
  }));
