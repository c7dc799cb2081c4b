import assert from "node:assert/strict";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { openSpillFile } from "./spill-file.ts";

test("a spill file that cannot be unlinked while it is open is removed after its close", async (t) => {
  const directory = fs.mkdtempSync(`${tmpdir()}/naru-spill-`);
  const unlink = t.mock.method(fs, "unlinkSync", () => {
    throw new Error("EBUSY");
  });
  syncBuiltinESMExports();
  const file = openSpillFile(`${directory}/runs`, (work) => work());
  unlink.mock.restore();
  syncBuiltinESMExports();

  file.append(Buffer.from("abc"));
  assert.deepEqual(file.read({ position: 1, sizeBytes: 2 }), Buffer.from("bc"));

  file.close();
  while (fs.readdirSync(directory).length > 0) await setImmediate();
  fs.rmdirSync(directory);
});
