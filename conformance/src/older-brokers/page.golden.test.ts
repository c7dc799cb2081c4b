import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { test } from "node:test";
import { repository } from "@naru/harness/brokers/naru";
import { PAGE, renderPage } from "./page.ts";

test("the compatibility page matches its generator (npm run gen rewrites it)", () => {
  assert.equal(fs.readFileSync(path.join(repository, PAGE), "utf8"), renderPage());
});
