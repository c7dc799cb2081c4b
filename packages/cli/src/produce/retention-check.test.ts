import assert from "node:assert/strict";
import { test } from "node:test";
import {
  imitationOptions,
  withMaxVersions,
  type Imitation,
} from "@naru/harness/simulation/imitated-brokers";
import type { MetadataResponse } from "@naru/protocol/messages/metadata";
import { CommandRig } from "../command.fixture.ts";

const PRODUCE = "produce t --input-format json";
const HOUR_MS = 3_600_000;
const WARNING = /^Warning: [^\n]*retention\.ms=\d+ of topic t\.[^\n]*\[NARU_OLD_TIMESTAMP\]$/;

/** Returns a line for each age. */
function linesAged(rig: CommandRig, ...agesMs: number[]): string {
  const nowMs = rig.sim.clock.nowMs();
  return agesMs.map((ageMs) => `{"key":"k","value":"v","timestamp":${nowMs - ageMs}}\n`).join("");
}

for (const [config, ageMs, isExpired] of [
  ["cleanup.policy=delete", 2 * HOUR_MS, true],
  ["cleanup.policy=compact,delete", 2 * HOUR_MS, true],
  ["cleanup.policy=delete", HOUR_MS - 60_000, false],
  ["cleanup.policy=compact", 2 * HOUR_MS, false],
  ["retention.ms=-1", 2 * HOUR_MS, false],
  ["message.timestamp.type=LogAppendTime", 2 * HOUR_MS, false],
] as const) {
  test(`${config} and an age of ${ageMs} ms cause ${isExpired ? "one" : "no"} warning`, async () => {
    const rig = await CommandRig.start({ "log.retention.ms": HOUR_MS });
    assert.equal((await rig.line(`topic create t --config ${config}`)).code, 0);

    const { code, err } = await rig.line(PRODUCE, linesAged(rig, 1, ageMs, ageMs + 1, 1));

    assert.equal(code, 0);
    assert.match(err, isExpired ? WARNING : /^(?![^]*retention)/);
  });
}

test("the warning covers an automatically created topic, and a copy that fails later", async () => {
  const rig = await CommandRig.start({ "log.retention.ms": HOUR_MS });

  const { code, err } = await rig.line(PRODUCE, `${linesAged(rig, 2 * HOUR_MS)}not JSON\n`);

  assert.equal(code, 1);
  assert.match(err, /NARU_OLD_TIMESTAMP\]\nnaru: Line 2 /);
});

test("only input with timestamps causes a DescribeConfigs request", async () => {
  let requestCount = 0;
  const hooks = imitationOptions((request) => {
    if (request.api === "DescribeConfigs") requestCount += 1;
    return request.handle();
  });
  const rig = await CommandRig.startCluster("a", hooks);

  await rig.line("produce t", "text\n");
  await rig.line(PRODUCE, '{"value":"v"}\n{"value":"v","timestamp":-1}\n');
  assert.equal(requestCount, 0);

  await rig.line(PRODUCE, linesAged(rig, 1, 2, 3));
  assert.equal(requestCount, 1);
});

test("a user who may only produce causes no denied request", async () => {
  const writeAndDescribe = (1 << 4) | (1 << 8);
  let requestCount = 0;
  const hooks = imitationOptions((request) => {
    if (request.api === "DescribeConfigs") requestCount += 1;
    if (request.api !== "Metadata") return request.handle();

    return request.handle(request.body, (response: MetadataResponse) => ({
      ...response,
      topics: response.topics.map((each) => ({
        ...each,
        topicAuthorizedOperations: writeAndDescribe,
      })),
    }));
  });
  const rig = await CommandRig.startCluster("a", hooks);

  const result = await rig.line(PRODUCE, linesAged(rig, 1_000 * HOUR_MS));

  assert.deepEqual([result, requestCount], [{ code: 0, out: "", err: "" }, 0]);
});

test("the warning does not need a broker that reports permissions", async () => {
  const hooks = imitationOptions(withMaxVersions({ Metadata: 7 }));
  const rig = await CommandRig.startCluster("a", hooks);

  const { err } = await rig.line(PRODUCE, linesAged(rig, 1_000 * HOUR_MS));

  assert.match(err, WARNING);
});

function onDescribeConfigs(respond: Imitation): Imitation {
  return (request) => (request.api === "DescribeConfigs" ? respond(request) : request.handle());
}

for (const [name, imitation, durationMsMax] of [
  ["not authorized", onDescribeConfigs((each) => each.fail("TOPIC_AUTHORIZATION_FAILED")), 200],
  ["not supported", withMaxVersions({ DescribeConfigs: -1 }), 200],
  ["never answered", onDescribeConfigs(() => new Promise(() => {})), 1_200],
] as const) {
  test(`a copy ends promptly and silently if DescribeConfigs is ${name}`, async () => {
    const rig = await CommandRig.startCluster("a", imitationOptions(imitation));
    await rig.line("produce t", "first\n");
    const startMs = rig.sim.clock.monotonicMs();

    const result = await rig.line(PRODUCE, linesAged(rig, 1_000 * HOUR_MS));

    assert.deepEqual(result, { code: 0, out: "", err: "" });
    assert.ok(rig.sim.clock.monotonicMs() - startMs < durationMsMax);
  });
}
