import assert from "node:assert/strict";
import { test } from "node:test";
import { loadLibrary } from "./library.ts";

const inVersion = (version: string) => () => ({ versions: { "rocksdb-js": version } });
const failingWith = (message: string, code?: string) => () => {
  throw Object.assign(new Error(message), { code });
};

test("each reason why RocksDB cannot be loaded has its own advice", () => {
  const missing = failingWith("Cannot find module '@harperfast/rocksdb-js'", "MODULE_NOT_FOUND");
  const cases = [
    [missing, "24.0.0", /Run: npm install @harperfast\/rocksdb-js$/],
    [missing, "22.9.0", /needs Node.js 22.18 or later, but this is 22.9.0/],
    [failingWith("Unable to locate the binding"), "24.0.0", /the binding\. .* --omit=optional/],
    [failingWith("Cannot redefine property: query"), "24.0.0", /a second time. .* require\(\)/],
    [inVersion("2.7.1"), "24.0.0", /2.15 or later, but 2.7.1 is installed/],
  ] as const;

  for (const [load, nodeVersion, message] of cases)
    assert.throws(() => loadLibrary(load, nodeVersion), { code: "NO_ROCKSDB", message });
});

test("the minimum versions and later ones are accepted", () => {
  for (const version of ["2.15.0", "2.100.0", "10.0.0"])
    assert.equal(loadLibrary(inVersion(version), "22.18.0").versions["rocksdb-js"], version);
});
