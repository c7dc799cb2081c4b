import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";

import * as fc from "fast-check";

import { echoApi, echoRequest, startRig, type RawClient } from "./network.fixture.ts";

const PLAIN = 3;
const PIPELINED = 10;

interface PlannedRequest {
  readonly key: number;
  readonly length: number;
  /** Duration of the handler. 0 responds synchronously. */
  readonly takesMs: number;
}

const plannedRequest: fc.Arbitrary<PlannedRequest> = fc.record({
  key: fc.constantFrom(PLAIN, PIPELINED, PIPELINED),
  length: fc.oneof({ weight: 8, arbitrary: fc.nat(300) }, fc.nat(30_000)),
  takesMs: fc.oneof(fc.constant(0), fc.nat(20)),
});

/** Several clients and their requests, with limits small enough to be reached. */
const scenario = fc.record({
  seed: fc.nat(),
  clients: fc.array(fc.array(plannedRequest, { maxLength: 15 }), { minLength: 1, maxLength: 4 }),
  responseBacklogBytes: fc.constantFrom(1, 40_000, 1_000_000),
  requestBytesInFlightMax: fc.constantFrom(-1, 2_048, 60_000),
  piece: fc.integer({ min: 1, max: 5_000 }),
});

// Goal: for any requests, network behaviour and limits, each client receives exactly its own
// responses in order, and all memory is released.
// Method: the simulated network splits and delays data by seed, and overwrites its shared buffer
// after each read. Handlers copy only strings.
test("every client receives all of its responses, intact and in order", async () => {
  await fc.assert(
    fc.property(scenario, async ({ seed, clients, piece, ...limits }) => {
      const delays = new Map<string, number>();
      const handle = (text: string): string | Promise<string> => {
        const takesMs = delays.get(text) ?? 0;
        return takesMs === 0 ? text : sim.clock.after(takesMs).then(() => text);
      };
      const apis = [echoApi(PLAIN, handle), echoApi(PIPELINED, handle, { pipelined: true })];
      const { sim, server, connect } = await startRig({ apis, limits, seed });
      const talks: { client: RawClient; expected: string[] }[] = [];
      for (const [index, requests] of clients.entries()) {
        const client = await connect();
        const texts = requests.map(({ length }, at) => `${index}.${at} `.padEnd(length, "x"));
        requests.forEach(({ takesMs }, at) => delays.set(texts[at]!, takesMs));
        const bytes = Buffer.concat(
          requests.map(({ key }, at) => echoRequest(key, at, texts[at]!)),
        );
        for (let from = 0; from < bytes.length; from += piece * 7) {
          client.send(bytes.subarray(from, from + piece * 7));
        }
        talks.push({ client, expected: texts.map((text, at) => `${at}: ${text}`) });
      }
      await sim.clock.advance(20_000);
      for (const { client, expected } of talks) assert.deepEqual(client.echoes(), expected);
      assert.equal(server.stats.heldRequestBytes, 0);
    }),
    { numRuns: bySize({ small: 30, medium: 150 }) },
  );
});
