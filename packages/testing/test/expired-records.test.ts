import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { startCluster } from "@naru/testing";

for (const [behaviour, options, count] of [
  ["one warning by default", {}, 1],
  ["no warning with a logger", { logger: silentLogger }, 0],
  ["no warning with unlimited retention", { config: { "log.retention.ms": -1 } }, 0],
] as const) {
  test(`old timestamps, once retention runs, emit ${behaviour}`, async (t) => {
    // oxlint-disable-next-line no-restricted-globals -- The warning is emitted on the process.
    const { mock } = t.mock.method(process, "emitWarning", () => {});
    await using cluster = await startCluster({
      time: "virtual",
      topics: ["a", "b", "c"],
      ...options,
    });

    await cluster.send({ topic: "c", value: "new" });
    for (const topic of ["a", "b"]) await cluster.send({ topic, value: "old", timestamp: 1 });
    assert.equal(mock.callCount(), 0);

    await cluster.advance(330_000);
    assert.equal(mock.callCount(), count);
  });
}
