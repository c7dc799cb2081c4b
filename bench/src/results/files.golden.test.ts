import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { test } from "node:test";
import { repository } from "@naru/harness/brokers/naru";
import { resultFiles } from "./files.ts";
import { readResults } from "./results.ts";

const read = (file: string) => fs.readFileSync(path.join(repository, file), "utf8");

test("the results page, its charts and the README match the stored figures (npm run gen rewrites them)", () => {
  for (const [file, text] of resultFiles(readResults())) assert.equal(read(file), text, file);
});

test("every figure in the README's performance table is a median on the results page, under a command", () => {
  const table = /^## Performance\n\n((?:\|.*\n)+)/m.exec(read("README.md"))![1]!;
  const figures = table
    .split("\n")
    .slice(2)
    .flatMap((row) => row.split("|").slice(2, 4))
    .flatMap((cell) => cell.replaceAll(/`.*?`/g, "").match(/\d(?:[\d,.]*\d)?/g) ?? []);
  const sections = read("bench/RESULTS.md")
    .split("\n## ")
    .filter((section) => section.includes("\n`npm run bench -- "));
  assert.ok(figures.length >= 10);
  for (const figure of figures) {
    assert.ok(
      sections.some((section) => section.includes(`| ${figure} (`)),
      figure,
    );
  }
});
