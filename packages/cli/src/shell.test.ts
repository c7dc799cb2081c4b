import assert from "node:assert/strict";
import { test } from "node:test";
import { shellOf, quoteArgument } from "./shell.ts";

test("Windows gets its own syntax, except in Git Bash", () => {
  assert.equal(shellOf({ platform: "darwin", env: {} }), "posix");
  assert.equal(shellOf({ platform: "win32", env: {} }), "windows");
  assert.equal(shellOf({ platform: "win32", env: { MSYSTEM: "MINGW64" } }), "posix");
});

for (const [arg, posix, windows] of [
  ["--port=9092", "--port=9092", "--port=9092"],
  ["", "''", '""'],
  ["a:1,b:2", "a:1,b:2", '"a:1,b:2"'],
  ["C:\\data", "'C:\\data'", "C:\\data"],
  ["C:\\my data\\", "'C:\\my data\\'", '"C:\\my data\\\\"'],
  [`it's "x"`, `'it'\\''s "x"'`, `"it's ""x"""`],
] as const) {
  test(`[${arg}] stays one argument in both syntaxes`, () => {
    assert.deepEqual(
      [quoteArgument(arg, "posix"), quoteArgument(arg, "windows")],
      [posix, windows],
    );
  });
}
