import * as path from "node:path";
import type { Finding } from "./finding.ts";
import { type Import, importsOf, packageNameOf } from "./imports.ts";
import {
  baseFiles,
  directoryLayers,
  isInTestDirectory,
  packageLayers,
  toolsDependents,
} from "./import-rules.ts";
import { isTest, type Tree, type TreeFile } from "./tree.ts";

/** Checks imports between packages and between their directories against import-rules.ts. */
export function checkLayers(tree: Tree): Finding[] {
  const sources = tree.filter((file) => /^packages\/.*\.(ts|mjs)$/.test(file.path));
  return sources.flatMap((file) =>
    importsOf(file.text).flatMap((importEntry) => [
      ...packageFinding(file, importEntry),
      ...crossPackagePathFinding(file, importEntry),
      ...directoryFinding(file, importEntry),
    ]),
  );
}

/** Checks that `tools` does not import a directory that depends on it. */
export function checkToolsImports(tree: Tree): Finding[] {
  const sources = tree.filter((file) => /^tools\/.*\.(ts|mjs)$/.test(file.path));
  return sources.flatMap((file) =>
    importsOf(file.text).flatMap((importEntry) => {
      const directory = resolve(file, importEntry).split("/")[0]!;
      if (!toolsDependents.includes(directory)) return [];

      const message = `tools may not import ${directory}, which depends on it.`;
      return [{ file: file.path, line: importEntry.line, message }];
    }),
  );
}

function packageFinding(file: TreeFile, importEntry: Import): Finding[] {
  const from = packageOf(file.path);
  const to = packageNameOf(importEntry.specifier);
  if (packageLayers[to] === undefined || from === to || isInTestDirectory(file.path)) return [];
  const allowed = packageLayers[from];
  if (allowed === undefined) return [missingRuleFinding(file, from)];
  if (allowed.includes(to)) return [];
  return [
    {
      file: file.path,
      line: importEntry.line,
      message: `${from} imports ${to}, but may import only: ${formatAllowed(allowed)}.`,
    },
  ];
}

/** Reports a relative import into another package, which bypasses its exports and the layers. */
function crossPackagePathFinding(file: TreeFile, importEntry: Import): Finding[] {
  if (!importEntry.specifier.startsWith(".")) return [];
  const target = resolve(file, importEntry);
  const packageRoot = file.path.split("/").slice(0, 2).join("/");
  // The only exception is a test that imports from tools/.
  if (target.startsWith(`${packageRoot}/`) || (isTest(file.path) && target.startsWith("tools/")))
    return [];
  return [
    {
      file: file.path,
      line: importEntry.line,
      message: `imports ${target} by its path. Import the package by its name instead.`,
    },
  ];
}

function directoryFinding(file: TreeFile, importEntry: Import): Finding[] {
  const name = file.path.split("/")[1]!;
  const layers = directoryLayers[name];
  const from = layerOf(file.path);
  if (layers === undefined || from === undefined || !importEntry.specifier.startsWith("."))
    return [];

  const source = `${name}/src`;
  const to = layerOf(resolve(file, importEntry));
  // A test may use the assembled package to exercise its part.
  if (to === from || (to === undefined && isTest(file.path))) return [];
  const allowed = layers[from];
  if (allowed === undefined) return [missingRuleFinding(file, `${source}/${from}`)];
  if (to !== undefined && allowed.includes(to)) return [];

  const target = to === undefined ? `the root of ${source}` : `${source}/${to}`;
  return [
    {
      file: file.path,
      line: importEntry.line,
      message: `${source}/${from} imports ${target}, but may import only: ${formatAllowed(allowed)}.`,
    },
  ];
}

function missingRuleFinding(file: TreeFile, name: string): Finding {
  return {
    file: file.path,
    message: `${name} has no row in tools/tidy/import-rules.ts. Add one that says what it may import.`,
  };
}

function packageOf(name: string): string {
  const directory = name.split("/")[1] ?? "";
  return directory === "cli" ? "naru" : `@naru/${directory}`;
}

/** Returns a file's directory below `src`, or "base". */
function layerOf(name: string): string | undefined {
  return baseFiles.includes(name) ? "base" : /^packages\/[^/]+\/src\/([^/]+)\//.exec(name)?.[1];
}

function resolve(file: TreeFile, importEntry: Import): string {
  return path.posix.join(path.posix.dirname(file.path), importEntry.specifier);
}

function formatAllowed(allowed: readonly string[]): string {
  return allowed.length === 0 ? "nothing of ours" : allowed.join(", ");
}
