// Goal: what the pages tell people to write compiles.
// Method: every TypeScript block of every page becomes a module in a folder of its own, and the
// compiler reads them all with the project's options. A block without imports goes on where the one
// before it on its page ended. Interface reports (`*.api.md`) are left out: they only declare.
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
  // That of the project leaves out node_modules.
  exclude: ["docs-guides-nestjs-*"],
};
/** NestJS needs decorators of the legacy kind. */
const nestOptions = {
  ...options,
  compilerOptions: {
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
    // Constructors of its classes have parameters that are properties, too.
    erasableSyntaxOnly: false,
  },
  include: ["docs-guides-nestjs-*"],
  exclude: [],
};

let folder = "";

before(() => {
  // Inside node_modules, so that packages are found as a user's code finds them.
  fs.mkdirSync(path.join(root, "node_modules/.cache"), { recursive: true });
  folder = fs.mkdtempSync(path.join(root, "node_modules/.cache/naru-snippets-"));
});

after(() => {
  fs.rmSync(folder, { recursive: true, force: true });
});

/** The modules of a page: each begins with a block that imports something. */
function modulesOf(page: string): string[] {
  const modules: string[] = [];
  for (const [, block = ""] of page.matchAll(BLOCK)) {
    const goesOn = modules.length > 0 && !/^import /m.test(block);
    modules.push(goesOn ? `${modules.pop()}\n${block}` : block);
  }
  return modules;
}

/** Writes the modules of all pages, named after their pages. */
function writeSnippets(): number {
  const pages = readTree(root).filter(
    (file) => file.path.endsWith(".md") && !file.path.endsWith(".api.md"),
  );
  const snippets = pages.flatMap((page) =>
    modulesOf(page.text).map((text, index) => ({
      name: `${page.path.replaceAll(/[^\w]/g, "-")}-${index + 1}.ts`,
      text,
    })),
  );
  for (const { name, text } of snippets) fs.writeFileSync(path.join(folder, name), text);
  // Without its own manifest, `naru` would resolve to the root package, whose types are not built.
  fs.writeFileSync(path.join(folder, "package.json"), JSON.stringify({ type: "module" }));
  fs.writeFileSync(path.join(folder, "tsconfig.json"), JSON.stringify(options));
  fs.writeFileSync(path.join(folder, "nestjs.json"), JSON.stringify(nestOptions));
  return snippets.length;
}

test("every TypeScript block of the documentation compiles", () => {
  assert.ok(writeSnippets() > 0, "found no block, expected at least the README's.");
  const tsc = path.join(root, "node_modules/typescript/bin/tsc");
  for (const name of ["tsconfig.json", "nestjs.json"]) {
    const words = [tsc, "-p", path.join(folder, name)];
    const run = spawnSync(process.execPath, words, { encoding: "utf8" });
    assert.equal(run.stdout, "");
    assert.equal(run.status, 0);
  }
});
