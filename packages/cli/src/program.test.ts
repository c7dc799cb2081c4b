import assert from "node:assert/strict";
import { test } from "node:test";
import { cliPage } from "./cli-page.ts";
import { commands } from "./commands.ts";
import { parseArguments, type ParseResult } from "./program.ts";

function parse(...args: string[]): { parsed: ParseResult; out: string; err: string } {
  const result = { out: "", err: "" };
  const parsed = parseArguments(args, commands, {
    out: (text) => (result.out += text),
    err: (text) => (result.err += text),
  });
  return { parsed, ...result };
}

/** Splits an example command line into arguments, as a shell would. */
function splitArgs(line: string): string[] {
  const args = line.slice(line.indexOf("naru ") + 5).match(/"[^"]*"|\S+/g) ?? [];
  return args.map((arg) => arg.replaceAll('"', ""));
}

for (const { declaration } of commands) {
  test(`naru ${declaration.name}: has help, and its examples parse`, () => {
    const help = parse(...declaration.name.split(" "), "--help");
    assert.equal(help.parsed, 0);
    assert.match(help.out, new RegExp(`Usage: naru ${declaration.name}`));
    for (const { name } of declaration.options) assert.match(help.out, new RegExp(`--${name}`));
    assert.ok(declaration.examples.length > 0);
    for (const { line } of declaration.examples) {
      assert.ok(help.out.includes(line), line);
      const { parsed, err } = parse(...splitArgs(line));
      assert.ok(typeof parsed === "object" && parsed.command.declaration === declaration, err);
    }
  });
}

test("options are parsed to camel-case keys with defaults, and repeated flags accumulate", () => {
  const { parsed } = parse("topic", "create", "a", "b", "--config", "x=1", "--config", "y=2");
  assert.ok(typeof parsed === "object");
  assert.deepEqual(parsed.options, {
    names: ["a", "b"],
    partitions: undefined,
    replicationFactor: undefined,
    config: ["x=1", "y=2"],
    ifNotExists: false,
    bootstrapServer: undefined,
    commandConfig: undefined,
  });
});

test("--version, --help and usage errors are handled without running a command", () => {
  assert.match(parse("--version").out, /^naru \d+\.\d+\.\d+\n$/);
  assert.match(parse("--help").out, /start.*Start a broker/);
  const mistyped = parse("strat");
  assert.equal(mistyped.parsed, 1);
  assert.match(mistyped.err, /unknown command 'strat'\s+\(Did you mean start\?\)/);
  const unknown = parse("topic", "list", "--jsn");
  assert.match(unknown.err, /unknown option '--jsn'\s+\(Did you mean --json\?\)/);
  assert.equal(parse("produce").parsed, 1);
});

test("naru --help fits on one screen and lists every command", () => {
  const { out } = parse("--help");
  const lines = out.trimEnd().split("\n");
  assert.ok(lines.length <= 40, `${lines.length} lines`);
  for (const line of lines) assert.ok(line.length <= 100, line);
  for (const { declaration } of commands) {
    assert.match(out, new RegExp(`^  ${declaration.name.split(" ")[0]} `, "m"));
  }
});

test("the reference page documents every command and option", () => {
  const page = cliPage();
  for (const { declaration } of commands) {
    assert.ok(page.includes(`## naru ${declaration.name}\n`));
    for (const { name } of declaration.options) assert.ok(page.includes(`--${name}`));
  }
});
