import assert from "node:assert/strict";
import { test } from "node:test";
import { runInNewContext } from "node:vm";

import { DiskError, isDiskError } from "../disk.ts";
import { isError, messageOf, toError } from "../is-error.ts";
import { osCodeOf, toDiskError } from "./node-disk-error.ts";

// Goal: a broker in Jest's sandbox can distinguish ENOENT from other failures.
// Method: use an error from another realm, as `node:fs` throws it in Jest.
test("an error from another realm is recognized by its code", () => {
  const foreign: unknown = runInNewContext(
    `Object.assign(new Error("no such file"), { code: "ENOENT" })`,
  );
  assert.equal(foreign instanceof Error, false);
  assert.equal(isError(foreign), true);
  assert.equal(messageOf(foreign), "no such file");
  assert.equal(toError(foreign), foreign);
  assert.equal(osCodeOf(foreign), "ENOENT");
  const error = toDiskError("open", "orders-0", foreign);
  assert.equal(error.code, "ENOENT");
  assert.equal(error.message, "orders-0: open failed: no such file.");
});

test("a DiskError from another copy of the package is returned unchanged", () => {
  class OtherDiskError extends Error {
    override readonly name = "DiskError";
    readonly code = "ENOSPC";
  }
  const other = new OtherDiskError("orders-0: the disk is full.");
  assert.equal(other instanceof DiskError, false);
  assert.equal(isDiskError(other), true);
  assert.equal(toDiskError("write", "orders-0", other), other);
});

test("a value that is not an error has no code", () => {
  for (const value of ["text", undefined, null]) {
    assert.equal(isError(value), false);
    assert.equal(osCodeOf(value), undefined);
    assert.equal(toError(value).message, String(value));
  }
});

test("a system error includes a hint for the operator", () => {
  for (const [osCode, code, hint] of [
    ["EROFS", "EROFS", /Mount the volume as writable/],
    [
      "EPERM",
      "EACCES",
      /permission on this path to the user that runs this process( \(id \w+\))?\./,
    ],
    ["EDQUOT", "ENOSPC", /Free space on the volume/],
    ["EMFILE", "EMFILE", /ulimit -n/],
  ] as const) {
    const cause = Object.assign(new Error(`${osCode}: it failed`), { code: osCode });
    const error = toDiskError("open", "/data/.lock", cause);
    assert.equal(error.code, code);
    assert.match(error.message, /^\/data\/\.lock: open failed: /);
    assert.match(error.message, hint);
  }
});
