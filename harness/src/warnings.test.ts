import assert from "node:assert/strict";
import { test } from "node:test";
import { advise } from "@naru/runtime";
import { nodeLogger } from "@naru/runtime/node";
import { assertNoWarnings, UNCODED_WARNINGS } from "./warnings.ts";

test("a logged warning fails the check unless it is expected", () => {
  let output = "";
  const logger = nodeLogger("info", (line) => (output += line));

  logger.info("Started.");
  assertNoWarnings(output);

  logger.warn("Retrying.");
  assert.throws(() => assertNoWarnings(output), /Retrying/);
  assertNoWarnings(output, UNCODED_WARNINGS);

  advise({ logger }, "NARU_CONFIGURATION", "Ignored.");
  assert.throws(() => assertNoWarnings(output, UNCODED_WARNINGS), /Ignored/);
});
