import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { exampleConfigs } from "./example-configs.fixture.ts";
import { parseProperties } from "./properties.ts";
import { readProperties, type ReadProperties } from "./read-properties.ts";

function read(text: string): ReadProperties<typeof exampleConfigs> {
  const entries = parseProperties(text).map(({ key, value, line }) => {
    return { key, value, source: `client.properties line ${line}` };
  });
  return readProperties(exampleConfigs, entries);
}

describe("a Java client's properties file", () => {
  test("is converted to the equivalent options", () => {
    const text = "bootstrap.servers=a:1,b:2\nlinger.ms=7\nlinger.ms=8\nacks=1";
    assert.deepEqual(read(text), {
      options: { bootstrapServers: ["a:1", "b:2"], lingerMs: 8, acks: "1" },
      notes: [],
    });
  });

  test("may contain unknown and inapplicable keys, which produce log notes", () => {
    const { options, notes } = read("schema.registry.url=http://a\nreceive.buffer.bytes=5");
    assert.deepEqual(options, {});
    assert.deepEqual(notes, [
      "client.properties line 1: schema.registry.url is not known here and is ignored.",
      "client.properties line 2: receive.buffer.bytes does not apply here. The operating system decides.",
    ]);
  });

  test("is rejected with all its errors, including a misspelt key", () => {
    assert.throws(() => read("linger.msec=5\nacks=2\ncompression.type=brotli"), {
      code: "INVALID_CONFIG",
      message: [
        "configuration: found 3 problems.",
        "  client.properties line 1: linger.msec is not a configuration of Kafka. Did you mean linger.ms?",
        "  client.properties line 2: Invalid value 2 for configuration acks: String must be one of: all, -1, 0, 1",
        "  client.properties line 3: Invalid value brotli for configuration compression.type: " +
          "It is not supported yet. Supported values: none, gzip",
      ].join("\n"),
    });
  });
});
