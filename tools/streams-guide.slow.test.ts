import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { test } from "node:test";

const root = path.dirname(import.meta.dirname);

test("the database lookup of the streams guide prints the output that it documents", () => {
  const page = fs.readFileSync(path.join(root, "docs/guides/streams.md"), "utf8");
  const input = /^## Database lookups$.*?^```ts\n(.*?)^```$/ms.exec(page)![1]!;
  const expected = /^console\.log.* \/\/ (.*\n)/m.exec(input)![1];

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
  assert.equal(run.stdout, expected);
  assert.doesNotMatch(run.stderr, /WARN|NARU_/);
});
