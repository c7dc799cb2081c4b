import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "./kafka.ts";

const loggerOf = (logger: unknown) =>
  new Kafka({ bootstrapServers: "localhost:1", logger: logger as never }).logger;

test("a logger without methods is reported, and its warnings are written to stderr", (t) => {
  const write = t.mock.method(process.stderr, "write", () => true);

  for (const logger of [false, () => {}]) {
    write.mock.resetCalls();
    loggerOf(logger).warn("an outage");

    const text = write.mock.calls.map((call) => call.arguments[0]).join("");
    assert.match(text, /logger has no warn method.*\n.*an outage/);
  }
});

test("a logger keeps the methods that it has", () => {
  const lines: string[] = [];
  const logger = loggerOf({ warn: (line: string) => lines.push(line) });

  logger.debug("detail");
  logger.warn("an outage");

  assert.deepEqual(lines, ["an outage"]);
  assert.equal(loggerOf(console), console);
});
