import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { test } from "node:test";

import { formattedSources, generatedDirectory } from "./generate.ts";

test("the checked-in files match the output of `npm run gen`", () => {
  const sources = formattedSources();
  assert.deepEqual(fs.readdirSync(generatedDirectory).toSorted(), [...sources.keys()].toSorted());
  for (const [file, text] of sources) {
    const found = fs.readFileSync(path.join(generatedDirectory, file), "utf8");
    assert.ok(found === text, `${file} is stale: run \`npm run gen\`.`);
  }
});
