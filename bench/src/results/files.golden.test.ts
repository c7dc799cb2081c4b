import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { test } from "node:test";
import { repository } from "@naru/harness/brokers/naru";
import { resultFiles } from "./files.ts";
import { readResults } from "./results.ts";

const read = (file: string) => fs.readFileSync(path.join(repository, file), "utf8");
const performanceRows = read("README.md")
  .split(/^## Performance$|^## Status$/m)[1]!
  .split("\n")
  // A header row is followed by a separator.
  .filter((line, index, lines) => line.startsWith("| ") && !lines[index + 1]!.startsWith("|-"))
  .map((line) => line.slice(2, -2).split(" | "));

test("the results page, its charts and the README match the stored figures (npm run gen rewrites them)", () => {
  for (const [file, text] of resultFiles(readResults())) assert.equal(read(file), text, file);
});

test("every figure in the README's performance tables is a median on the results page, under a command", () => {
  const figures = performanceRows
    .flatMap((cells) => cells.slice(1))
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
