import assert from "node:assert/strict";
import { test } from "node:test";
import { metadataCall } from "@naru/protocol/messages/metadata";
import { simulatedRuntime } from "@naru/runtime/simulated";
import type { ConnectionOptions } from "./connection-options.ts";
import { openConnection } from "./open-connection.ts";
import { ScriptedListener } from "./scripted-listener.fixture.ts";

async function open(overrides: Partial<ConnectionOptions>) {
  const sim = simulatedRuntime({ seed: 7 });
  const listener = await ScriptedListener.start(sim);
  listener.authenticate = () => ({ sessionLifetimeMs: 60_000 });
  const options = { runtime: sim, clientId: "c", connectTimeoutMs: 1_000, requestTimeoutMs: 9_000 };
  const connection = await sim.run(
    openConnection({ host: "broker", port: 9092 }, { ...options, ...overrides }),
  );
  return { sim, listener, ask: () => connection.request(metadataCall, { topics: [] }) };
}

test("requests beyond maxInFlightRequests are queued in order and reported to the RequestWatch", async () => {
  const events: string[] = [];
  const { sim, ask } = await open({
    maxInFlightRequests: 1,
    watch: {
      answered: ({ apiName, correlationId }) => events.push(`${apiName} ${correlationId}`),
      timedOut: () => events.push("timed out"),
      queueChanged: (_, count) => events.push(`queue ${count}`),
    },
  });
  await sim.run(Promise.all([ask(), ask(), ask()]));
  assert.equal(
    events.join(", "),
    "ApiVersions 0, queue 1, queue 2, Metadata 1, queue 1, Metadata 2, queue 0, Metadata 3",
  );
});

test("a custom mechanism re-authenticates renewLoginBeforeMs before expiry, bypassing a full queue", async () => {
  const { sim, listener, ask } = await open({
    maxInFlightRequests: 1,
    renewLoginBeforeMs: 40_000,
    sasl: {
      mechanism: "OWN",
      converse: async (exchange, { host }) => void (await exchange(Buffer.from(host))),
    },
  });
  const logins = (): number => listener.requests.filter((each) => each.endsWith('"broker"')).length;
  await sim.run(sim.clock.after(19_000).then(ask));
  assert.equal(logins(), 1);
  await sim.run(sim.clock.after(2_000).then(ask));
  assert.equal(logins(), 2);
});

test("authentication that hangs fails after loginTimeoutMs", async () => {
  const sasl = { mechanism: "OWN", converse: () => new Promise<void>(() => {}) };
  await assert.rejects(open({ sasl, loginTimeoutMs: 500 }), /did not complete within 500 ms/);
});
