import assert from "node:assert/strict";
import { test } from "node:test";
import { topic } from "@naru/client";
import { sample } from "@naru/harness/test-size";
import { StreamsBuilder } from "@naru/streams";
import { input, listOf, StreamsFixture, text } from "./test-cluster.ts";

const other = topic("other", text);

for (const kind of sample(["join", "leftJoin", "outerJoin"])) {
  test(`${kind}: a joined row is aggregated once when both sides change before a cache flush`, () =>
    StreamsFixture.run(1, async (fixture) => {
      const builder = new StreamsBuilder();
      const left = builder.table(input, { store: "left" }).mapValues((value) => `${value}+`);
      const right = builder.table(other, { store: "right" }).filter(() => true);
      const counts = left[kind](right, (a, b) => `${a}${b}`)
        .groupBy((_key, value) => [value, value])
        .count({ store: "counts" });
      for (const [value, expected] of [
        ["1", { "1+1": 1 }],
        ["2", { "2+2": 1 }],
        [null, {}],
      ] as const) {
        // Both records exist before the start, so no cache is flushed between them.
        for (const { name } of [input, other]) await fixture.send([["k", value]], name);
        await using streams = await fixture.start(builder);
        await fixture.sim.clock.after(60_000);
        const rows = await listOf(streams.store(counts).all());
        assert.deepEqual(Object.fromEntries(rows.filter(([, count]) => count !== 0)), expected);
      }
    }));
}
