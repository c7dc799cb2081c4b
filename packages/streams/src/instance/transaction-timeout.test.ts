import assert from "node:assert/strict";
import { test } from "node:test";
import { StreamsBuilder, topologyOf } from "../dsl/streams-builder.ts";
import { streamsSettings, type StreamsOptions } from "../options/streams-options.ts";
import { a } from "./scripted-tasks.fixture.ts";
import { transactionLimits } from "./transaction-timeout.ts";

/** Returns the timeout and the longest commit interval. */
function limitsOf(
  options: Partial<StreamsOptions>,
  define: (builder: StreamsBuilder) => unknown = (builder) => builder.table(a),
): number[] {
  const builder = new StreamsBuilder();
  define(builder);
  const settings = streamsSettings({ applicationId: "app", ...options });
  const { plan } = topologyOf(builder, {});
  return Object.values(transactionLimits({ defaults: {} }, { plan, settings })) as number[];
}

test("the timeout follows the commit interval and the session, up to the broker's maximum", () => {
  assert.deepEqual(limitsOf({}), [33_000, 3_000]);
  assert.deepEqual(limitsOf({ commitIntervalMs: 600_000 }), [630_000, 600_000]);
  assert.deepEqual(limitsOf({ commitIntervalMs: 3_600_000 }), [900_000, 870_000]);
  assert.deepEqual(limitsOf({ consumer: { sessionTimeoutMs: 6_000 } }), [13_000, 3_000]);
  assert.deepEqual(limitsOf({ producer: { transactionTimeoutMs: 60_000 } }), [60_000, 3_000]);
});

test("the timeout includes only the calls after a store", () => {
  const counted = (builder: StreamsBuilder) => builder.stream(a).groupByKey().count().toStream();
  const slow = { timeoutMs: 60_000 };
  const timeoutsMs = [
    limitsOf({}, (builder) => builder.stream(a).mapValuesAsync(String, slow).toTable()),
    limitsOf({}, (builder) => counted(builder).mapValuesAsync(String)),
    limitsOf({}, (builder) => counted(builder).mapValuesAsync(String, slow).mapValuesAsync(String)),
  ].map(([timeoutMs]) => timeoutMs);
  assert.deepEqual(timeoutsMs, [33_000, 63_000, 123_000]);
});
