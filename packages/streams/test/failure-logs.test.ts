import assert from "node:assert/strict";
import { test } from "node:test";
import { StreamsBuilder } from "@naru/streams";
import { input, StreamsFixture } from "./test-cluster.ts";

function fetchPrice(): never {
  throw new TypeError("fetch failed", { cause: new Error("certificate has expired") });
}

test("each warning about a dropped record names the cause, and the first has the stack trace", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    builder.stream(input).foreach(fetchPrice);
    await fixture.create(builder, { processingExceptionHandler: "continue" }).start();

    for (const value of ["1", "2"]) {
      await fixture.send([["a", value]]);
      await fixture.sim.clock.after(15_000);
    }

    const details = fixture.warnings.map((text) => [
      text.includes("fetch failed (cause: certificate has expired)"),
      text.includes("fetchPrice ("),
    ]);
    assert.deepEqual(details, [
      [true, true],
      [true, false],
    ]);
  }));

test("the error that stops an instance names the cause", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    builder.stream(input).foreach(fetchPrice);
    const streams = fixture.create(builder);
    await streams.start();

    const ended = assert.rejects(streams.ended, /fetch failed \(cause: certificate has expired\)/);
    await Promise.all([ended, fixture.send([["a", "1"]])]);
  }));
