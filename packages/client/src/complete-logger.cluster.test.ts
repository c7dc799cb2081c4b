import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "./kafka.ts";

const loggerOf = (logger: unknown) =>
  new Kafka({ bootstrapServers: "localhost:1", logger: logger as never }).logger;

test("a logger without a warn method is rejected", () => {
  for (const logger of [false, () => {}, { error() {} }])
    assert.throws(() => loggerOf(logger), /logger has no warn method/);
});

test("a logger keeps the methods that it has", () => {
  const lines: string[] = [];
  const logger = loggerOf({ warn: (line: string) => lines.push(line) });

  logger.debug("detail");
  logger.warn("an outage");

  assert.deepEqual(lines, ["an outage"]);
  assert.equal(loggerOf(console), console);
});
