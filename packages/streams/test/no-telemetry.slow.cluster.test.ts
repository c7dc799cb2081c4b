// This file has its own process, in which no OpenTelemetry SDK is registered.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import { countTopology, StreamsFixture } from "./test-cluster.ts";

const require = createRequire(import.meta.url);

test("without an SDK, an instance does not load the OpenTelemetry API", () =>
  StreamsFixture.run(1, async (fixture) => {
    await fixture.start(countTopology().builder);

    assert.equal(require.resolve("@opentelemetry/api") in require.cache, false);
  }));
