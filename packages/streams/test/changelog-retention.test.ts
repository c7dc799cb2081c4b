// An application with one-hour windows restarts with another grace period.
import assert from "node:assert/strict";
import { test } from "node:test";
import { StreamsBuilder } from "@naru/streams";
import type { Imitation } from "@naru/harness/simulation/imitated-brokers";
import { input, StreamsFixture } from "./test-cluster.ts";

const HOUR_MS = 3_600_000;
const changelog = { type: "topic", name: "app-counts-changelog" } as const;
const hours = (count: number): string => String(count < 0 ? count : count * HOUR_MS);

interface Restart {
  /** The changelog's retention before the restart, in hours. */
  readonly before: number;
  readonly graceHours: number;
  readonly explicitHours?: number;
  readonly denied?: "DescribeConfigs" | "IncrementalAlterConfigs";
}

function topology(graceHours: number, explicitHours?: number): StreamsBuilder {
  const builder = new StreamsBuilder();
  builder
    .stream(input)
    .groupByKey()
    .windowedBy({ sizeMs: HOUR_MS, graceMs: graceHours * HOUR_MS })
    .count({
      store: {
        name: "counts",
        logging: explicitHours === undefined ? {} : { "retention.ms": hours(explicitHours) },
      },
    });
  return builder;
}

/** Returns the changelog's retention after the restart. */
async function restart({ before, graceHours, explicitHours, denied }: Restart): Promise<unknown> {
  let isDenying = false;
  const imitation: Imitation = (request) =>
    isDenying && request.api === denied
      ? request.fail("TOPIC_AUTHORIZATION_FAILED")
      : request.handle();

  let retention: unknown;
  const program = async (fixture: StreamsFixture): Promise<void> => {
    const admin = fixture.kafka.admin();
    await (await fixture.start(topology(0))).close();
    await admin.incrementalAlterConfigs([{ ...changelog, set: { "retention.ms": hours(before) } }]);

    isDenying = true;
    await fixture.start(topology(graceHours, explicitHours));
    isDenying = false;

    assert.deepEqual(fixture.warnings, []);
    retention = (await admin.describeConfigs([changelog]))[0]!.entries.get("retention.ms")!.value;
  };
  await StreamsFixture.run(1, program, {}, imitation);
  return retention;
}

const denied = "IncrementalAlterConfigs";
const cases: Record<string, Restart & { readonly after: number }> = {
  "is raised for a longer grace period": { before: 25, graceHours: 48, after: 73 },
  "is not lowered": { before: 100, graceHours: 48, after: 100 },
  "stays unlimited": { before: -1, graceHours: 48, after: -1 },
  "keeps the store's explicit value": {
    before: 2,
    graceHours: 48,
    explicitHours: 2,
    denied,
    after: 2,
  },
  "is raised to the store's explicit value": {
    before: 2,
    graceHours: 48,
    explicitHours: -1,
    after: -1,
  },
  "need not be alterable if it covers the store": { before: 49, graceHours: 48, denied, after: 49 },
  "need not be readable": { before: 25, graceHours: 48, denied: "DescribeConfigs", after: 25 },
};

for (const [name, { after, ...scenario }] of Object.entries(cases))
  test(`a changelog's retention ${name}`, async () =>
    assert.equal(await restart(scenario), hours(after)));

test("the start fails with a command if a retention that is too short cannot be raised", () =>
  assert.rejects(restart({ before: 48, graceHours: 48, denied }), {
    code: "RETENTION_TOO_SHORT",
    message: /run: naru topic alter app-counts-changelog --config retention\.ms=262800000$/,
  }));
