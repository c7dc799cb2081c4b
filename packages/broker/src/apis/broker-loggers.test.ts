import assert from "node:assert/strict";
import { test } from "node:test";
import type { Logger } from "@naru/runtime";

import { loggerInto } from "../network/network.fixture.ts";
import { alterLoggers, describeLoggers } from "./broker-loggers.ts";
import { RootLogger } from "./root-logger.ts";

function rig(level?: string) {
  const lines: string[] = [];
  const written: Logger = loggerInto(lines);
  if (level !== undefined) written.level = level;
  const logger = new RootLogger(written);
  const set = (value: string | null, configOperation = 0) =>
    alterLoggers(
      { nodeId: 1, logger },
      { resourceName: "1", configs: [{ name: "root", configOperation, value }] },
      { validateOnly: false },
    );
  return { lines, written, logger, set };
}

test("a level change takes effect immediately, whether or not the wrapped logger has a level", () => {
  const { lines, logger, set } = rig();
  logger.info("one");
  assert.equal(set("WARN").error, "NONE");
  logger.info("two");
  logger.warn("three");
  assert.equal(set("FATAL").error, "NONE");
  logger.error("four");
  assert.deepEqual(
    lines.map((line) => line.split(" ").at(-1)),
    ["one", "three"],
  );
  const own = rig("info");
  assert.equal(own.logger.kafkaLevel, "INFO");
  own.set("TRACE");
  assert.equal(own.written.level, "debug");
});

test("a logger with a level that Kafka lacks, such as pino's, filters its own messages", () => {
  const { lines, logger } = rig("silent");
  logger.warn("one");

  assert.deepEqual([logger.kafkaLevel, lines.length], ["DEBUG", 1]);
});

test("DescribeConfigs lists one logger, root, with the level that was set", () => {
  const { logger, set } = rig();
  set("TRACE");
  const found = describeLoggers({ nodeId: 1, logger }, "1");
  assert.ok(Array.isArray(found));
  assert.deepEqual(
    found.map(({ name, value }) => [name, value]),
    [["root", "TRACE"]],
  );
  assert.partialDeepStrictEqual(describeLoggers({ nodeId: 1, logger }, "2"), {
    error: "INVALID_REQUEST",
  });
});

test("an unknown level or logger is rejected, and no change of the request is applied", () => {
  const { logger, set } = rig();
  set("ERROR");
  assert.equal(set("loud").error, "INVALID_CONFIG");
  assert.equal(set(null, 1).error, "INVALID_REQUEST");
  const both = ["root", "kafka"].map((name) => ({ name, configOperation: 0, value: "INFO" }));
  const resource = { resourceName: "1", configs: both };
  const { error } = alterLoggers({ nodeId: 1, logger }, resource, { validateOnly: false });
  assert.equal(error, "INVALID_CONFIG");
  assert.equal(logger.kafkaLevel, "ERROR");
});
