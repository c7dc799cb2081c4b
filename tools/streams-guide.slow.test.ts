import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { test } from "node:test";

const root = path.dirname(import.meta.dirname);

/** Runs the first example under a heading, and returns its source and its output. */
function runExample(file: string, heading: string): { input: string; stdout: string } {
  const page = fs.readFileSync(path.join(root, file), "utf8");
  const input = /^```ts\n(.*?)^```$/ms.exec(page.split(`\n## ${heading}\n`)[1]!)![1]!;

  // Optimizing PGlite's WebAssembly would take longer than the example.
  const flags = ["--conditions=@naru/source", "--input-type=module-typescript", "--liftoff-only"];
  // This directory's package depends on both `naru` and PGlite.
  const cwd = path.join(root, "examples/postgres-outbox");
  const run = spawnSync(process.execPath, flags, {
    cwd,
    input,
    encoding: "utf8",
    timeout: 120_000,
  });

  assert.equal(run.status, 0, run.stderr);
  assert.doesNotMatch(run.stderr, /WARN|NARU_/);
  return { input, stdout: run.stdout };
}

test("the database lookup of the streams guide prints the output that it documents", () => {
  const { input, stdout } = runExample("docs/guides/streams.md", "Database lookups");
  assert.equal(stdout, /^console\.log.* \/\/ (.*\n)/m.exec(input)![1]);
});

test("the documented way to close a window on a test broker gives its final result", () => {
  const { input } = runExample("docs/concepts/stream-time.md", "Closing a window in a test");
  assert.match(input, /^assert\.equal/m);
});
