import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { exampleConfigs } from "./example-configs.fixture.ts";
import type { ConfigOptions } from "./option-types.ts";
import { readOptions, type ConfigCheck } from "./read-options.ts";

type Options = ConfigOptions<typeof exampleConfigs>;

const source = "producer options";

function problemsOf(options: object): string {
  try {
    readOptions(exampleConfigs, options, { place: source });
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
  return "none";
}

describe("options given in code", () => {
  test("get their defaults and types from the table", () => {
    const options: Options = { bootstrapServers: ["a:1", "b:2"], acks: 1, lingerMs: undefined };
    const { values, given, notes } = readOptions(exampleConfigs, options, { place: source });
    const servers: readonly string[] = values.bootstrapServers;
    const lingerMs: number = values.lingerMs;
    const acks: "all" | "-1" | "0" | "1" = values.acks;
    const rack: string | null = values.clientRack;
    assert.deepEqual([servers, lingerMs, acks, rack], [["a:1", "b:2"], 5, "1", null]);
    assert.deepEqual([...given], ["bootstrapServers", "acks"]);
    assert.deepEqual(notes, []);
  });

  test("do not compile with a wrong type, name or value, or if they have no effect", () => {
    const wrong: Options[] = [
      // @ts-expect-error a number is expected
      { lingerMs: "5" },
      // @ts-expect-error the name is misspelt
      { lingerMS: 5 },
      // @ts-expect-error no such value
      { acks: 2 },
      // @ts-expect-error a value that is not supported yet
      { compressionType: "brotli" },
      // @ts-expect-error the key does not apply
      { receiveBufferBytes: 5 },
    ];
    assert.equal(wrong.length, 5);
  });

  test("report all validation errors at once, with their source", () => {
    const wrong = { lingerMs: -1, requestTimeoutMs: 1.5, lingerMS: 5, acks: {}, constructor: 1 };
    assert.equal(
      problemsOf(wrong),
      [
        "configuration: found 5 problems.",
        "  producer options: Invalid value -1 for configuration lingerMs: Value must be at least 0",
        "  producer options: Invalid value 1.5 for configuration requestTimeoutMs: Not a number of type INT",
        "  producer options: lingerMS is not a known option. Did you mean lingerMs?",
        "  producer options: acks: found an object, expected a value of type string.",
        "  producer options: constructor is not a known option.",
      ].join("\n"),
    );
    assert.match(
      problemsOf({ "linger.ms": 5 }),
      /linger\.ms is not a known option\. Did you mean lingerMs\?/,
    );
    assert.match(problemsOf({ configProviders: ["a"] }), /configProviders is not supported yet/);
  });

  test("produce a log note when they have no effect", () => {
    const { notes } = readOptions(exampleConfigs, { receiveBufferBytes: 1 }, { place: source });
    const message = "receiveBufferBytes does not apply here. The operating system decides.";
    assert.deepEqual(notes, [`${source}: ${message}`]);
  });

  test("are checked against cross-option rules, unless one of the options is itself invalid", () => {
    const check: ConfigCheck<{ lingerMs: number; requestTimeoutMs: number }> = {
      options: ["requestTimeoutMs", "lingerMs"],
      broken: ({ lingerMs, requestTimeoutMs }) =>
        lingerMs > requestTimeoutMs ? "requestTimeoutMs is less than lingerMs." : undefined,
    };
    const read = (options: object): unknown =>
      readOptions(exampleConfigs, options, { place: source, checks: [check] });
    assert.throws(() => read({ lingerMs: 40_000 }), /producer options: requestTimeoutMs is less/);
    assert.throws(() => read({ lingerMs: 40_000, requestTimeoutMs: "x" }), /found one problem/);
    assert.doesNotThrow(() => read({ lingerMs: 40_000, requestTimeoutMs: 50_000 }));
  });
});
