// A load hook stays registered, so these tests need a process of their own.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { instrumentMarks, unreached } from "./marks.ts";
import { newDirectory, removeAllDirectories } from "./temp-directories.ts";

after(removeAllDirectories);

function writeModule(lines: readonly string[]): string {
  const directory = newDirectory("marks");
  fs.writeFileSync(path.join(directory, "package.json"), '{ "type": "module" }');
  fs.writeFileSync(path.join(directory, "sign.ts"), lines.join("\n"));
  return directory;
}

test("a mark is reported with its location until its branch runs", async () => {
  const directory = writeModule([
    "export function signOf(value: number): string {",
    "  // Mark: not positive",
    '  if (value < 0 || value === 0) return "-";',
    "  // Mark: positive",
    '  return "+";',
    "}",
  ]);
  const marks = instrumentMarks(pathToFileURL(directory));
  const { signOf } = await import(pathToFileURL(path.join(directory, "sign.ts")).href);
  assert.equal(unreached(marks).length, 2);

  assert.equal(signOf(1), "+");
  assert.match(unreached(marks).join(), /^not positive \([^,]*sign\.ts:2\)$/);

  assert.equal(signOf(0), "-");
  assert.deepEqual(unreached(marks), []);
});

test("a mark that would change the control flow is rejected", () => {
  const directory = writeModule(["if (process.env.X)", "  // Mark: a body", "  console.log();"]);

  assert.throws(() => instrumentMarks(pathToFileURL(directory)), /sign\.ts:2: a mark must be/);
});
