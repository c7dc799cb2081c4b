// `onSent` and `onClosed` are called however a response is lost, so that its memory is released.
import assert from "node:assert/strict";
import { test } from "node:test";

import { echoApi, echoRequest, gate, startRig } from "./network.fixture.ts";

const PLAIN = 3;

test("a response that fails to encode releases its memory", async () => {
  const events: string[] = [];
  const api = {
    ...echoApi(PLAIN, (text, context) => {
      context.onSent(() => events.push("given back"));
      return text;
    }),
    encode() {
      throw new TypeError("no such field in this version");
    },
  };
  const { sim, connect } = await startRig({ apis: [api] });
  const client = await connect();
  client.send(echoRequest(PLAIN, 1, "at once"));
  await sim.clock.advance(100);
  assert.equal(client.isClosed, true);
  assert.deepEqual(events, ["given back"]);
});

test("onClosed calls back immediately if the connection is already closed", async () => {
  const events: string[] = [];
  const reading = gate<undefined>();
  const never = gate<string>();
  const api = echoApi(PLAIN, async (_text, context) => {
    await reading.promise;
    context.onClosed(() => events.push("closed"));
    context.onSent(() => events.push("given back"));
    return await never.promise;
  });
  const { sim, connect } = await startRig({ apis: [api] });
  const client = await connect();
  client.send(echoRequest(PLAIN, 1, "reads from a cold disk, then waits for more"));
  await sim.clock.advance(100);
  client.end();
  await sim.clock.advance(100);
  reading.open(undefined);
  await sim.clock.advance(100);
  assert.deepEqual(events, ["closed", "given back"]);
});
