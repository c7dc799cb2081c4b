import assert from "node:assert/strict";
import { test } from "node:test";

import type { Connection } from "@naru/runtime";
import { SimulatedClock } from "@naru/runtime/simulated";

import { ResponseWriter } from "./response-writer.ts";
import { Outbox } from "./outbox.ts";
import { InFlightRequest, type RequestOrigin } from "./in-flight-request.ts";

function rig() {
  const clock = new SimulatedClock();
  const writes: number[] = [];
  const connection = {
    write: (chunks: readonly Uint8Array[]) => {
      writes.push(chunks.reduce((sum, chunk) => sum + chunk.length, 0));
      return true;
    },
  } as Connection;
  const outbox = new Outbox(connection, new ResponseWriter(clock));
  const events: string[] = [];
  const response = (name: string): void => {
    const head = {
      apiName: "Test",
      sizeBytes: 0,
      apiVersion: 0,
      correlationId: 1,
      clientId: null,
      receivedMs: 0,
    };
    const request = new InFlightRequest({} as RequestOrigin, { ...head, pipelined: false });
    request.onSent(() => events.push(name));
    outbox.add(request, (writer) => writer.int32(7));
  };
  return { clock, writes, outbox, events, response };
}

test("a response counts as unsent until it has been handed to the operating system", async () => {
  const { clock, writes, outbox, response } = rig();
  response("a");
  response("b");
  assert.equal(outbox.unsentBytes, 16);
  await clock.settle();
  assert.deepEqual(writes, [16], "one write for both");
  assert.equal(outbox.unsentBytes, 16);
  outbox.onDrain();
  assert.equal(outbox.unsentBytes, 0);
});

// Sequence: a is written to the socket, b is added in the next iteration, and the socket drains
// before b is written.
test("a socket drain does not complete responses that have not been written to the socket yet", async () => {
  const { clock, outbox, events, response } = rig();
  response("a");
  await clock.settle();
  response("b");
  outbox.onDrain();
  assert.deepEqual(events, ["a"]);
  assert.equal(outbox.unsentBytes, 8);
  await clock.settle();
  outbox.onDrain();
  assert.deepEqual(events, ["a", "b"]);
});

test("onSent is also called for responses that are dropped when the connection closes", async () => {
  const { clock, writes, outbox, events, response } = rig();
  response("queued");
  await clock.settle();
  response("written");
  outbox.close();
  assert.deepEqual(events, ["queued", "written"]);
  await clock.settle();
  assert.equal(writes.length, 1);
});
