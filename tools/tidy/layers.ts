import * as path from "node:path";
import type { Finding } from "./finding.ts";
import { type Import, importsOf, packageNameOf } from "./imports.ts";
import { brokerLayers, isInTestDirectory, packageLayers, toolsDependents } from "./import-rules.ts";
import { isTest, type Tree, type TreeFile } from "./tree.ts";

const brokerSource = "packages/broker/src/";

/** Checks imports between packages and between broker directories against import-rules.ts. */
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
  const from = brokerDirectoryOf(file.path);
  if (from === undefined || !importEntry.specifier.startsWith(".")) return [];
  const to = brokerDirectoryOf(resolve(file, importEntry));
  if (to === from) return [];
  const allowed = brokerLayers[from];
  if (allowed === undefined) return [missingRuleFinding(file, `broker/src/${from}`)];
  if (to !== undefined && allowed.includes(to)) return [];
  const target = to === undefined ? "the root of broker/src" : `broker/src/${to}`;
  return [
    {
      file: file.path,
      line: importEntry.line,
      message: `broker/src/${from} imports ${target}, but may import only: ${formatAllowed(allowed)}.`,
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

function brokerDirectoryOf(name: string): string | undefined {
  if (!name.startsWith(brokerSource)) return undefined;
  const parts = name.slice(brokerSource.length).split("/");
  return parts.length > 1 ? parts[0] : undefined;
}

function resolve(file: TreeFile, importEntry: Import): string {
  return path.posix.join(path.posix.dirname(file.path), importEntry.specifier);
}

function formatAllowed(allowed: readonly string[]): string {
  return allowed.length === 0 ? "nothing of ours" : allowed.join(", ");
}
