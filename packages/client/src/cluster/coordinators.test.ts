// When a fenced coordinator stays in use. test/sole-coordinator.test.ts has real brokers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, codeOf } from "@naru/protocol";
import {
  decodeFindCoordinatorRequest,
  encodeFindCoordinatorResponse,
} from "@naru/protocol/messages/find-coordinator";
import { leader } from "../admin/calls/routing.ts";
import { script } from "../scripted-broker.fixture.ts";
import { AFTER, BEFORE, Fixture, PARTITION } from "./cross-check.fixture.ts";

const KEY = { type: "group", id: "g" } as const;
const NONE = -1;
const unavailable = { code: "COORDINATOR_NOT_AVAILABLE" };

/** Starts a client whose coordinator, broker 1, has been fenced. */
async function start() {
  let reportedId = 1;
  const respond = script(decodeFindCoordinatorRequest, encodeFindCoordinatorResponse, () => {
    const errorCode = codeOf(reportedId === NONE ? "COORDINATOR_NOT_AVAILABLE" : "NONE");
    const address = { host: `broker${reportedId}`, port: 9092 };
    return {
      coordinators: [{ key: "g", nodeId: reportedId, ...address, errorCode, errorMessage: null }],
    };
  });
  const fixture = await Fixture.start(3, {}, ({ brokers }) =>
    brokers.on(apis.FindCoordinator, respond),
  );
  const { brokers, client } = fixture;

  /** Returns the coordinator that the client uses while FindCoordinator reports this one. */
  const findWhile = async (nodeId: number): Promise<number> => {
    reportedId = nodeId;
    return (await brokers.run(client.coordinators.find(KEY))).nodeId;
  };
  await findWhile(1);
  fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : AFTER);
  await brokers.run(client.crossCheck.run());
  return { fixture, brokers, client, findWhile };
}

test("a fenced coordinator is forgotten once its successor has been found", async () => {
  const { brokers, client, findWhile } = await start();
  assert.equal(await findWhile(NONE), 1);
  assert.equal(await findWhile(2), 2);

  client.coordinators.forget(KEY);

  await assert.rejects(findWhile(NONE), unavailable);
  await assert.rejects(brokers.run(Promise.resolve(client.connection(1))), /not found/);
});

test("a fenced coordinator is kept although a request failed before the next lookup", async () => {
  const { client, findWhile } = await start();

  client.coordinators.forget(KEY);

  assert.equal(await findWhile(NONE), 1);
});

test("a fenced coordinator is not kept without a connection", async () => {
  const { brokers, client, findWhile } = await start();
  await findWhile(NONE);

  (await brokers.run(Promise.resolve(client.connection(1)))).close();

  await assert.rejects(findWhile(NONE), unavailable);
});

test("a kept coordinator gets no admin request for a partition that has moved", async () => {
  const { brokers, client, findWhile } = await start();
  await findWhile(NONE);

  assert.deepEqual(await brokers.run(leader.find(client, [PARTITION], 1)), [2]);
});

test("offsets are read from a coordinator as soon as the cluster lists it again", async () => {
  const { fixture, brokers, client } = await start();
  await assert.rejects(brokers.run(client.coordinators.requireListed(1)), unavailable);

  fixture.reportOf = () => BEFORE;

  await brokers.run(client.coordinators.requireListed(1));
});
