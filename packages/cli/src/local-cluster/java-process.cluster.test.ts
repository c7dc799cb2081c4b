import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { JavaProcess } from "./java-process.ts";

/** Node.js stands in for Java. */
function runFor(ms: number): JavaProcess {
  return new JavaProcess(process.execPath, ["-e", `setTimeout(() => {}, ${ms})`]);
}

const skip = process.platform === "win32" && "a Windows process cannot ignore SIGTERM";

test("a process that does not react to SIGTERM is killed", { skip }, async () => {
  const script = 'process.on("SIGTERM", () => {}); console.log("up"); setTimeout(() => {}, 60_000)';
  const java = new JavaProcess(process.execPath, ["-e", script]);
  while (java.isRunning && java.outputTail === "") await setImmediate();

  await java.stop(50);
  assert.equal(
    await java.describeExit("java", "log"),
    "java exited (SIGKILL). See its log at log.",
  );
});

test("a tool is killed at its time limit", async () => {
  assert.equal(await runFor(0).waitForExit(60_000, "java"), 0);

  const java = runFor(60_000);
  await assert.rejects(java.waitForExit(50, "java"), /java did not finish within 0.05 s/);
  assert.equal(await java.exited, "SIGKILL");
});
