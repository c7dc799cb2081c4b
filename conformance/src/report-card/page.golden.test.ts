import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { test } from "node:test";
import { repository } from "@naru/harness/brokers/naru";
import { PAGE, reportCardPage } from "./page.ts";

test("the report card page matches the committed results (npm run gen rewrites it)", () => {
  assert.equal(fs.readFileSync(path.join(repository, PAGE), "utf8"), reportCardPage());
});
