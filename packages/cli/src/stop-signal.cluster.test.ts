import assert from "node:assert/strict";
import { test } from "node:test";
import { stopSignal } from "./stop-signal.ts";

test("a Ctrl-C that npm repeats stops gracefully, and a later one exits at once", (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const exit = t.mock.method(process, "exit", () => {});

  process.emit("SIGINT");
  process.emit("SIGINT");
  assert.deepEqual([stopSignal.reason, exit.mock.callCount()], ["SIGINT", 0]);

  t.mock.timers.tick(500);
  process.emit("SIGINT");
  assert.deepEqual(exit.mock.calls[0]?.arguments, [130]);
});
