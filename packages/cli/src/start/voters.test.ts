import assert from "node:assert/strict";
import { test } from "node:test";
import { parseSetFlags, settingOf } from "./config-entries.ts";
import { withHostListeners } from "./host-listeners.ts";
import type { StartOptions } from "./start-options.ts";
import { voterEntries } from "./voters.ts";

/** Returns these settings of a node on the machine b.example.com. */
function settings(flags: Partial<StartOptions>, ...keys: string[]) {
  const options = { host: [], set: [], ...flags } as StartOptions;
  const userEntries = parseSetFlags(options.set);
  const entries = [...userEntries, ...voterEntries(options, userEntries, "b.example.com")];
  return keys.map((key) => settingOf(withHostListeners(options, entries), key));
}

test("--voters assigns IDs by position, and accepts explicit IDs, ports and IPv6 addresses", () => {
  const voters = "a, 7@b:19093,[fd00::3]";
  assert.deepEqual(settings({ voters }, "controller.quorum.voters", "node.id"), [
    "1@a:9093,7@b:19093,3@[fd00::3]:9093",
    "7",
  ]);
});

test("the node ID comes from node.id, else from --host, else from the machine's name", () => {
  const idOf = (flags: Partial<StartOptions>) =>
    settings({ voters: "a,b,c", ...flags }, "node.id")[0];
  assert.equal(idOf({}), "2");
  assert.equal(idOf({ host: ["C"] }), "3");
  assert.equal(idOf({ host: ["c"], set: ["node.id=1"] }), "1");
  assert.equal(idOf({ voters: "10.0.0.10,10.0.0.1,10.0.0.11", host: ["10.0.0.1"] }), "2");
  assert.throws(() => idOf({ host: ["d"] }), /found 0 entries for d.*--node-id/);
  assert.throws(() => idOf({ voters: "b:1,b:2,b:3" }), /found 3 entries/);
});

test("--voters rejects a malformed entry and a list with only one voter", () => {
  for (const voters of ["a,b:x", "a,b:0", "a,b:65536", "a,@b", "a,http://b", "b", ""])
    assert.throws(() => settings({ voters }), /--voters: found '.*', expected/, voters);
});

test("listeners are derived from the node's voter entry or from --host", () => {
  const listeners = (flags: Partial<StartOptions>) =>
    settings(flags, "listeners", "advertised.listeners").join(" ");
  assert.equal(
    listeners({ voters: "a,b,c" }),
    "PLAINTEXT://:9092,CONTROLLER://:9093 PLAINTEXT://b:9092",
  );
  assert.equal(
    listeners({ port: 7, set: ["controller.quorum.voters=1@localhost:8,2@localhost:9"] }),
    "PLAINTEXT://localhost:7,CONTROLLER://127.0.0.1:8 PLAINTEXT://localhost:7",
  );
  assert.equal(listeners({ host: ["x"] }), "PLAINTEXT://:9092 PLAINTEXT://x:9092");
  assert.equal(
    listeners({ host: ["x"], role: "controller" }),
    "CONTROLLER://:9093 CONTROLLER://x:9093",
  );
  assert.equal(
    listeners({ voters: "a,b,c", set: ["listeners=A://:1,controller://:2"] }),
    "A://:1,controller://:2 ",
  );
  assert.throws(
    () => listeners({ host: ["x"], set: ["listeners=A://:1"] }),
    /advertised.listeners/,
  );
});
