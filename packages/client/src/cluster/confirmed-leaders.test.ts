// Offset lookups beside a cross-check. Each broker returns its own id as the offset.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import {
  decodeListOffsetsRequest,
  encodeListOffsetsResponse,
} from "@naru/protocol/messages/list-offsets";
import { Admin } from "../admin/admin.ts";
import { LATEST, offsetsFor } from "../consumer/list-offsets.ts";
import { script } from "../scripted-broker.fixture.ts";
import type { Cluster } from "./cluster.ts";
import { AFTER, BEFORE, Fixture, PARTITION, type Report } from "./cross-check.fixture.ts";

const DISTANT = { ...BEFORE, delayMs: 80 };
const withDistantThird = (nodeId: number): Report => (nodeId === 3 ? DISTANT : BEFORE);

async function start(prepare?: (fixture: Fixture) => void) {
  const arrivalsMs: number[] = [];
  const silentIds = new Set<number>();
  const fixture = await Fixture.start(3, {}, (each) => {
    const respond = script(decodeListOffsetsRequest, encodeListOffsetsResponse, () => {
      arrivalsMs.push(each.brokers.nowMs);
      const found = { errorCode: 0, partitionIndex: 0, offset: each.nodeId, timestamp: -1 };
      return silentIds.has(each.nodeId)
        ? "silent"
        : { topics: [{ name: "t", partitions: [found] }] };
    });
    each.brokers.on(apis.ListOffsets, respond);
    prepare?.(each);
  });
  return { fixture, brokers: fixture.brokers, arrivalsMs, silentIds };
}

const lookups = {
  "an admin client": (client: Cluster) => new Admin(client).listOffsets([PARTITION]),
  "a consumer": (client: Cluster) =>
    offsetsFor(client, [{ ...PARTITION, timestamp: LATEST }], {
      isCommittedOnly: false,
      timeoutMs: 60_000,
    }),
};

for (const [name, listOffsets] of Object.entries(lookups)) {
  /** Returns the broker whose offset the lookup returned, and its duration. */
  const lookUp = async ({ brokers, client }: Fixture): Promise<[number, number]> => {
    const startMs = brokers.nowMs;
    const [found] = await brokers.run<readonly { offset: number }[]>(listOffsets(client));
    return [found!.offset, brokers.nowMs - startMs];
  };

  test(`${name} sends ListOffsets right behind the check, without waiting for it`, async () => {
    const { fixture, brokers, arrivalsMs } = await start();
    fixture.reportOf = withDistantThird;
    const startMs = brokers.nowMs;

    assert.deepEqual(await lookUp(fixture), [1, 80]);
    assert.deepEqual(arrivalsMs, [startMs]);
    assert.deepEqual(
      brokers.requests.filter((each) => each.endsWith("@1")),
      ["Metadata@1", "ListOffsets@1"],
    );
  });

  test(`${name} discards the offset of a stale leader, and does not wait for a silent one`, async () => {
    for (const isSilent of [false, true]) {
      const { fixture, silentIds } = await start();
      fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : { ...AFTER, delayMs: 100 });
      if (isSilent) silentIds.add(1);

      assert.deepEqual(await lookUp(fixture), [2, 100]);
    }
  });

  test(`${name} repeats a lookup if the same leader has a new epoch`, async () => {
    const { fixture, arrivalsMs } = await start();
    fixture.reportOf = () => ({ ...BEFORE, leaderEpoch: 6 });

    await lookUp(fixture);

    assert.equal(arrivalsMs.length, 2);
  });

  test(`${name} discards the offset of a stale leader without leader epochs`, async () => {
    const { fixture } = await start(({ brokers }) =>
      brokers.versions.set(apis.Metadata.key, { min: 1, max: 7 }),
    );
    fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : AFTER);

    assert.equal((await lookUp(fixture))[0], 2);
  });
}

/** Starts a client that has measured the distance of broker 3. */
async function startWithDistantThird(): Promise<Fixture> {
  const fixture = await Fixture.start();
  fixture.reportOf = withDistantThird;
  await fixture.lookupMs();
  fixture.brokers.requests.length = 0;
  return fixture;
}

test("lookups do not wait for a distant third broker, or pile up requests on it", async () => {
  const fixture = await startWithDistantThird();

  for (let count = 0; count < 20; count += 1) {
    assert.equal(await fixture.lookupMs(), 0);
    await fixture.brokers.pass(10);
  }

  assert.equal(fixture.brokers.requests.filter((each) => each === "Metadata@3").length, 3);
});

test("a lookup waits for the distant broker if a near one fails", async () => {
  const fixture = await startWithDistantThird();
  await fixture.lookupMs();

  fixture.hide(2);
  fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : { ...AFTER, delayMs: 80 });
  await fixture.lookupMs();

  assert.equal(fixture.leaderId, 2);
});

test("a lookup waits for two brokers that are equally distant", async () => {
  const fixture = await Fixture.start();
  fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : DISTANT);

  assert.deepEqual([await fixture.lookupMs(), await fixture.lookupMs()], [80, 80]);
});

const laterChecks: Record<string, (fixture: Fixture) => Promise<unknown>> = {
  "a reset": (fixture) => fixture.resetMs(),
  "a listing of committed offsets": ({ brokers, client }) => brokers.run(client.confirmBrokers()),
  "a periodic check": ({ brokers, client }) => brokers.run(client.crossCheck.run()),
};

for (const [name, check] of Object.entries(laterChecks)) {
  test(`${name} waits for a distant broker, which exposes two that are isolated together`, async () => {
    const fixture = await startWithDistantThird();
    const current = { brokers: [3], leaderId: 3, leaderEpoch: 5, delayMs: 80 };
    fixture.reportOf = (nodeId) => (nodeId === 3 ? current : BEFORE);

    await check(fixture);

    assert.match(fixture.log.join("\n"), /no longer lists broker 1/);
  });
}

test("the late response of a distant broker moves the leader for later lookups", async () => {
  const fixture = await startWithDistantThird();
  const current = { brokers: [3], leaderId: 3, leaderEpoch: 5, delayMs: 80 };
  fixture.reportOf = (nodeId) => (nodeId === 3 ? current : BEFORE);

  await fixture.lookupMs();
  await fixture.brokers.pass(100);

  assert.equal(fixture.leaderId, 3);
});
