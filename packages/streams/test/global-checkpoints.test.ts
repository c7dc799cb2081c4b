import assert from "node:assert/strict";
import { test } from "node:test";
import { StreamsBuilder } from "@naru/streams";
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
