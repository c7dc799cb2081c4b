import assert from "node:assert/strict";
import { test } from "node:test";
import { ConnectionError, ProtocolError } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime, type SimulatedClock } from "@naru/runtime/simulated";
import { ErrorReporter } from "./error-reporter.ts";

const moved = new ProtocolError("NOT_LEADER_OR_FOLLOWER", "moved.");
const lost = new ConnectionError("lost.");

function start(): { clock: SimulatedClock; lines: string[]; reporter: ErrorReporter } {
  const { clock } = simulatedRuntime({ seed: 1 });
  const lines: string[] = [];
  const logger = { ...silentLogger, warn: (line: string) => void lines.push(line) };
  return { clock, lines, reporter: new ErrorReporter(logger, "c", clock) };
}

test("error codes that clear within 10 s are not logged, even if they overlap", async () => {
  const { clock, lines, reporter } = start();

  reporter.failed(moved, "a");
  await clock.advance(9_999);
  reporter.failed(moved, "a");
  reporter.failed(moved, "b");
  reporter.recovered("a");
  await clock.advance(9_999);
  for (const name of ["a", "b"]) reporter.failed(moved, name);
  for (const name of ["a", "b"]) reporter.recovered(name);

  assert.deepEqual(lines, []);
});

test("a thousand failing partitions log one warning, and one recovery after the last", async () => {
  const { clock, lines, reporter } = start();
  const names = Array.from({ length: 1_000 }, (_, index) => `t-${index}`);

  for (const name of names) reporter.failed(moved, name);
  reporter.recovered("healthy");
  await clock.advance(10_000);
  for (const name of names) reporter.failed(moved, name);
  for (const name of names.slice(1)) reporter.recovered(name);
  assert.deepEqual(lines, ["c: moved. Retrying."]);

  reporter.recovered("t-0");
  assert.deepEqual(lines.slice(1), ["c: recovered."]);
});

test("a lost connection is logged immediately, and does not hide a later error code", async () => {
  const { clock, lines, reporter } = start();

  reporter.failed(lost);
  await clock.advance(10_000);
  reporter.failed(moved);
  assert.deepEqual(lines, ["c: lost. Retrying."]);

  await clock.advance(10_000);
  reporter.failed(moved);
  assert.deepEqual(lines.slice(1), ["c: moved. Retrying."]);
});

test("an abandoned operation does not suppress later warnings", async () => {
  const { clock, lines, reporter } = start();

  reporter.failed(lost, "revoked");
  await clock.advance(120_000);
  reporter.recovered("kept");
  reporter.failed(lost, "kept");

  assert.deepEqual(lines, ["c: lost. Retrying.", "c: recovered.", "c: lost. Retrying."]);
});
