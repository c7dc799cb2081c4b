import assert from "node:assert/strict";
import { test } from "node:test";

import { DescriptorBudget } from "./descriptor-budget.ts";
import { echoApi, echoRequest, startRig, type RawClient } from "./network.fixture.ts";

const PLAIN = 3;

test("two thirds of the file descriptors, up to 1,024, are reserved for files", () => {
  for (const [descriptorsMax, connectionsMax] of [
    [256, 86],
    [1_024, 342],
    [20_000, 18_976],
  ] as const) {
    const budget = new DescriptorBudget(descriptorsMax);
    const refusal = (connectionCount: number): string | undefined =>
      budget.refusalReason({ descriptor: connectionCount, connectionCount });
    assert.equal(refusal(connectionsMax - 1), undefined);
    assert.match(
      refusal(connectionsMax) ?? "",
      new RegExp(`the process's ${descriptorsMax} file descriptors`),
    );
  }
  const unknown = new DescriptorBudget(Number.POSITIVE_INFINITY);
  assert.equal(unknown.refusalReason({ descriptor: -1, connectionCount: 1e6 }), undefined);
});

test("the last free descriptors are reserved for files, even with few connections", () => {
  const budget = new DescriptorBudget(256);
  assert.equal(budget.refusalReason({ descriptor: 200, connectionCount: 3 }), undefined);
  assert.match(budget.refusalReason({ descriptor: 230, connectionCount: 3 }) ?? "", /ulimit -n/);
});

test("when descriptors run out, a new connection evicts the one that has been idle longest", async () => {
  const { sim, lines, connect } = await startRig({
    apis: [echoApi(PLAIN, (text) => text)],
    descriptorsMax: 9,
  });
  const clients = [await connect(), await connect(), await connect()];
  await sim.clock.advance(4_000);
  clients[0]!.send(echoRequest(PLAIN, 1, "not idle"));
  const early = await connect();
  await sim.clock.advance(2_000);
  assert.equal(early.isClosed, true);
  assert.match(
    lines.join("\n"),
    /is refused: 3 connections are open, and the rest of the process's 9 file/,
  );
  assert.deepEqual(clients.map(isClosed), [false, false, false], "none was idle long enough");

  await connect();
  await sim.clock.advance(100);
  assert.deepEqual(clients.map(isClosed), [false, true, false]);
  const again = await connect();
  again.send(echoRequest(PLAIN, 1, "in"));
  await sim.clock.advance(100);
  assert.deepEqual(again.echoes(), ["1: in"]);
});

function isClosed(client: RawClient): boolean {
  return client.isClosed;
}
