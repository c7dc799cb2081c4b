// Imports the quick test files of one process. If Node imported them itself, it would ignore an
// error that a file throws after it has defined a test.
import * as fs from "node:fs";
import { after, test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { pathToFileURL } from "node:url";

for (const file of fs.readFileSync(process.env["NARU_TEST_LIST"]!, "utf8").split("\n")) {
  await import(pathToFileURL(file).href).catch((error: unknown) => {
    test(`${file} loads`, () => Promise.reject(error));
  });
}

// Lets Node report the unhandled rejections of the last tests before it exits.
after(() => setImmediate());
