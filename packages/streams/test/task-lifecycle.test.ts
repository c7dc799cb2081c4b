import assert from "node:assert/strict";
import { test } from "node:test";
import { stores, StreamsBuilder } from "@naru/streams";
import { exactlyOnce, input, StreamsFixture } from "./test-cluster.ts";

test("a task with an unlogged store runs, and closes its processors when the instance closes", () =>
  StreamsFixture.run(1, async (fixture) => {
    const events: unknown[] = [];
    const builder = new StreamsBuilder();
    builder.stream(input).process(
      () => ({
        process: ({ key }) => void events.push(key),
        close: () => void events.push("closed"),
      }),
      { stores: [stores.keyValue("rows", { logging: false })] },
    );

    const streams = await fixture.start(builder, exactlyOnce);
    await fixture.send([["a", ""]]);
    await streams.close();
    assert.deepEqual(events, ["a", "closed"]);
  }));
