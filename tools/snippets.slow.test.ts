// Goal: the code samples in the documentation compile.
// Method: the TypeScript blocks of all Markdown pages are written as modules to a temporary
// directory, and compiled with the project's options. A block without imports, or without its own
// `listeners`, continues the previous block on its page. API reports (`*.api.md`) are skipped.
// The `@example` blocks in the packages' doc comments are compiled in the same way.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { after, before, test } from "node:test";
import { readTree } from "./tidy/tree.ts";

const root = path.dirname(import.meta.dirname);
const BLOCK = /^```ts\n(.*?)^```$/gms;
const options = {
  extends: "../../../tsconfig.check.json",
  include: ["*.ts"],
  // Overrides the project's `exclude`, which would skip this directory in node_modules.
  exclude: ["docs-guides-nestjs-*"],
};
/** NestJS requires legacy decorators. */
const nestOptions = {
  ...options,
  compilerOptions: {
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
    // NestJS classes use parameter properties.
    erasableSyntaxOnly: false,
  },
  include: ["docs-guides-nestjs-*"],
  exclude: [],
};

let directory = "";

before(() => {
  // Inside node_modules, so that imports resolve as they do in a user's project.
  fs.mkdirSync(path.join(root, "node_modules/.cache"), { recursive: true });
  directory = fs.mkdtempSync(path.join(root, "node_modules/.cache/naru-snippets-"));
});

after(() => {
  fs.rmSync(directory, { recursive: true, force: true });
});

/** Returns whether a block needs the declarations of the blocks before it. */
function isFragment(block: string): boolean {
  const usesListeners = /^listeners\./m.test(block) && !/ listeners = /.test(block);
  return usesListeners || !/^import /m.test(block);
}

/** Splits a page's code blocks into modules. */
function modulesOf(page: string): string[] {
  const modules: string[] = [];
  for (const [, block = ""] of page.matchAll(BLOCK)) {
    const isContinuation = modules.length > 0 && isFragment(block);
    modules.push(isContinuation ? `${modules.pop()}\n${block}` : block);
  }
  return modules;
}

/** Writes the modules of all pages, named after their pages, and returns their count. */
function writeSnippets(): number {
  const tree = readTree(root);
  const pages = tree.filter(({ path }) => path.endsWith(".md") && !path.endsWith(".api.md"));
  const comments = tree
    .filter(({ path, text }) => /^packages\/.*\.ts$/.test(path) && text.includes("* @example\n"))
    .map(({ path, text }) => ({ path, text: text.replaceAll(/^ *\* ?/gm, "") }));
  assert.ok(comments.length > 0, "found no @example blocks.");
  const snippets = [...pages, ...comments].flatMap((page) =>
    modulesOf(page.text).map((text, index) => ({
      name: `${page.path.replaceAll(/[^\w]/g, "-")}-${index + 1}.ts`,
      text,
    })),
  );
  for (const { name, text } of snippets) fs.writeFileSync(path.join(directory, name), text);
  // Without its own manifest, `naru` would resolve to the root package, whose types are not built.
  fs.writeFileSync(path.join(directory, "package.json"), JSON.stringify({ type: "module" }));
  fs.writeFileSync(path.join(directory, "tsconfig.json"), JSON.stringify(options));
  fs.writeFileSync(path.join(directory, "nestjs.json"), JSON.stringify(nestOptions));
  return snippets.length;
}

test("every TypeScript block of the documentation compiles", () => {
  assert.ok(writeSnippets() > 0, "found no TypeScript blocks, not even in the README.");
  const tsc = path.join(root, "node_modules/typescript/bin/tsc");
  for (const name of ["tsconfig.json", "nestjs.json"]) {
    const args = [tsc, "-p", path.join(directory, name)];
    const run = spawnSync(process.execPath, args, { encoding: "utf8" });
    assert.equal(run.stdout, "");
    assert.equal(run.status, 0);
  }
});
