// Runs golden scripts. Each block of a script has commands, a "----" line and the expected output.
// Lines that start with # are comments. Set UPDATE_GOLDEN=1 to regenerate the output.
import assert from "node:assert/strict";
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { test } from "node:test";

/** A running script. Each command appends its output lines to `output`. */
interface GoldenScript {
  readonly output: string[];
  perform(line: string): void | Promise<void>;
}

export type Options = Readonly<Record<string, string>>;

/** Parses a command line of the form `name word key=value word`. */
export function commandIn(line: string): {
  readonly name: string;
  readonly args: readonly string[];
  readonly options: Options;
} {
  const [name = "", ...rest] = line.split(" ");
  const isOption = (arg: string): boolean => arg.includes("=");
  const pairs = rest.filter(isOption).map((arg) => {
    const at = arg.indexOf("=");
    return [arg.slice(0, at), arg.slice(at + 1)] as const;
  });
  const args = rest.filter((arg) => !isOption(arg));
  return { name, args, options: Object.fromEntries(pairs) };
}

/** Defines one test for each script in a directory. */
export function testGoldenScripts(directory: URL, begin: () => GoldenScript): void {
  for (const file of readdirSync(directory).toSorted()) {
    test(`golden script: ${file.replace(".txt", "").replaceAll("-", " ")}`, async () => {
      const path = new URL(file, directory);
      const text = readFileSync(path, "utf8");
      const found = await replayed(text, begin());
      if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(path, found);
      else assert.equal(found, text);
    });
  }
}

/** Runs a script and returns its text with the actual output filled in. */
async function replayed(text: string, goldenScript: GoldenScript): Promise<string> {
  const blocks: string[] = [];
  for (const block of text.trim().split(/\n{2,}/)) {
    const [commands = ""] = block.split("\n----");
    for (const line of commands.split("\n")) {
      if (!line.startsWith("#")) await goldenScript.perform(line);
    }
    const output = goldenScript.output.splice(0).join("\n");
    blocks.push(`${commands}\n----\n${output}`.trimEnd());
  }
  return `${blocks.join("\n\n")}\n`;
}
