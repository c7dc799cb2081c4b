import assert from "node:assert/strict";
import { test } from "node:test";
import type { Imitation } from "@naru/harness/simulation/imitated-brokers";
import type { GroupLag } from "@naru/monitor";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "@naru/monitor/words";
import { withSimulatedFixture } from "./simulated-fixture.ts";

const LIMITED = { "naru.retention.total.bytes": 2 ** 25 };
const SENTENCE = /size limit \(naru\.retention\.total\.bytes\) can delete .* of orders/;

interface Setup {
  readonly broker?: Record<string, string | number>;
  readonly topic?: Record<string, string>;
  readonly imitation?: Imitation;
}

/** Returns the first result for a stopped group whose record is five minutes old. */
async function stoppedGroup({ broker = LIMITED, topic, imitation }: Setup): Promise<GroupLag> {
  let group: GroupLag | undefined;
  await withSimulatedFixture(
    async (fixture, { clock }) => {
      await fixture.create(1, { "retention.ms": `${7 * 24 * HOUR_MS}`, ...topic });
      await fixture.commit(0);
      await fixture.kafka.producer().send({ topic: "orders", key: "k", value: "v" });
      await clock.after(5 * MINUTE_MS);
      group = await fixture.watch();
      assert.deepEqual(fixture.monitor.status.notices, []);
    },
    imitation,
    broker,
  );
  return group!;
}

test("the broker's size limit is named in place of a distant forecast", async () => {
  const { health, firstLossInMs, reason } = await stoppedGroup({});
  assert.deepEqual([health, firstLossInMs], ["down", null]);
  assert.match(reason, SENTENCE);
});

test("a forecast within six hours is kept under the size limit", async () => {
  const { health, reason } = await stoppedGroup({ topic: { "retention.ms": `${HOUR_MS}` } });
  assert.equal(health, "losing");
  assert.match(reason, /records in 5\d min.* size limit/);
});

function isSizeLimitRequest({ api, body }: Parameters<Imitation>[0]): boolean {
  return api === "DescribeConfigs" && JSON.stringify(body).includes("naru.retention");
}

const denyBrokerConfigs: Imitation = (request) =>
  isSizeLimitRequest(request) ? request.fail("CLUSTER_AUTHORIZATION_FAILED") : request.handle();

const unaffected: Record<string, Setup> = {
  "without a size limit": { broker: {} },
  "for an excluded topic": { broker: { ...LIMITED, "naru.retention.total.exclude": "ORD.*" } },
  "for a compacted topic": { topic: { "cleanup.policy": "compact,delete" } },
  "if the broker's configuration is denied": { imitation: denyBrokerConfigs },
};

for (const [name, setup] of Object.entries(unaffected)) {
  test(`a distant forecast is kept ${name}`, async () => {
    assert.match((await stoppedGroup(setup)).reason, /deleting unconsumed records in 6 d 23 h\.$/);
  });
}

/** Returns the number of requests for the size limit in the five minutes after the first poll. */
async function laterRequestCount(ageMs: number, imitation: Imitation): Promise<number> {
  let count = 0;
  await withSimulatedFixture(
    async (fixture, { clock }) => {
      await fixture.create(1, { "retention.ms": `${7 * DAY_MS}` });
      await fixture.commit(0);
      await clock.after(11 * MINUTE_MS);
      await fixture.write(1, { ageMs });
      await fixture.watch();
      count = 0;
      await clock.after(5 * MINUTE_MS);
    },
    (request) => {
      if (isSizeLimitRequest(request)) count += 1;
      return imitation(request);
    },
    LIMITED,
  );
  return count;
}

test("a denied request for the size limit is not repeated at each refresh", async () => {
  assert.equal(await laterRequestCount(HOUR_MS, denyBrokerConfigs), 0);
});

test("the size limit is refreshed for a stopped group, but not for an abandoned one", async () => {
  assert.ok((await laterRequestCount(HOUR_MS, (request) => request.handle())) > 0);
  assert.equal(await laterRequestCount(4 * DAY_MS, (request) => request.handle()), 0);
});
