import assert from "node:assert/strict";
import { test } from "node:test";

import { nodeLogger } from "./node-logger.ts";

test("each message is one line with time and level, and less severe messages are dropped", () => {
  const lines: string[] = [];
  const logger = nodeLogger("info", (line) => void lines.push(line));
  logger.error("disk\nfull");
  logger.warn("two");
  logger.info("three");
  logger.debug("not said");
  assert.equal(lines.length, 3);
  assert.match(lines[0]!, /^\[\d{4}-\d\d-\d\dT[\d:.]+Z\] ERROR disk full\n$/);
  assert.match(lines[1]!, / WARN two\n$/);
  assert.match(lines[2]!, / INFO three\n$/);
});

test("terminal control characters in a message are escaped", () => {
  let written = "";
  nodeLogger("info", (line) => void (written = line)).info("Group \u001b[1Ax\u202e is stable.");
  assert.match(written, / Group \\u001b\[1Ax\\u202e is stable/);
});
