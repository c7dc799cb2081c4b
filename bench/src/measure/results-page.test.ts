import assert from "node:assert/strict";
import { test } from "node:test";
import { withResult, type Result } from "./results-page.ts";

const result = (name: string, output: string) => ({
  name,
  command: `npm run bench -- ${name}`,
  output,
});
const pageOf = (...results: Result[]) => results.reduce(withResult, "# Results\n");

test("a new benchmark gets a section at the end of the page", () => {
  assert.equal(
    pageOf(result("move", "51 MB/s")),
    "# Results\n\n## move\n\n`npm run bench -- move`\n\n```text\n51 MB/s\n```\n",
  );
});

test("a later run replaces its own section, and not one whose name starts the same way", () => {
  const [restart, move] = [result("streams-restart", "329 ms"), result("move", "51 MB/s")];
  const page = pageOf(restart, result("streams", "13 s"), move);
  const later = result("streams", "12 s");
  assert.equal(withResult(page, later), pageOf(restart, later, move));
});
