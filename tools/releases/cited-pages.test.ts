// Released messages and doc comments refer to these pages and headings, so do not remove an entry.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { test } from "node:test";
import { root } from "./checkout.ts";

const citedHeadings: Readonly<Record<string, readonly string[]>> = {
  "decisions/0036-kafkajs-package-layout.md": [],
  "decisions/0041-start-is-one-compiled-script.md": [],
  "guides/lag.md": [],
  "guides/sizing.md": [],
  "guides/tracing-and-metrics.md": [],
  "operating/containers.md": [],
  "operating/damaged-data.md": [
    "What to do",
    "Mixed copies",
    "Lost metadata",
    "Attaching a stray or old log",
  ],
  "operating/data-directory.md": ["Disk full", "Truncated or replaced files"],
  "operating/lag-monitoring.md": [],
  "reference/error-handling.md": [],
  "reference/errors.md": [],
  "reference/permissions.md": [],
};

test("the pages and headings that released messages cite exist", () => {
  for (const [page, headings] of Object.entries(citedHeadings)) {
    const text = fs.readFileSync(path.join(root, "docs", page), "utf8");

    for (const heading of headings)
      assert.ok(text.includes(`# ${heading}\n`), `docs/${page} has no heading "${heading}".`);
  }
});
