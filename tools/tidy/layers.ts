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
    importsOf(file.text).flatMap((found) => [
      ...packageFinding(file, found),
      ...escapeFinding(file, found),
      ...directoryFinding(file, found),
    ]),
  );
}

/** Checks that `tools` does not import a directory that depends on it. */
export function checkToolsImports(tree: Tree): Finding[] {
  const sources = tree.filter((file) => /^tools\/.*\.(ts|mjs)$/.test(file.path));
  return sources.flatMap((file) =>
    importsOf(file.text).flatMap((found) => {
      const directory = resolve(file, found).split("/")[0]!;
      if (!toolsDependents.includes(directory)) return [];

      const message = `tools may not import ${directory}, which depends on it.`;
      return [{ file: file.path, line: found.line, message }];
    }),
  );
}

function packageFinding(file: TreeFile, found: Import): Finding[] {
  const from = packageOf(file.path);
  const to = packageNameOf(found.specifier);
  if (packageLayers[to] === undefined || from === to || isInTestDirectory(file.path)) return [];
  const allowed = packageLayers[from];
  if (allowed === undefined) return [missingRow(file, from)];
  if (allowed.includes(to)) return [];
  return [
    {
      file: file.path,
      line: found.line,
      message: `${from} imports ${to}, but may import only: ${list(allowed)}.`,
    },
  ];
}

/** Reports a relative import into another package, which bypasses its exports and the layers. */
function escapeFinding(file: TreeFile, found: Import): Finding[] {
  if (!found.specifier.startsWith(".")) return [];
  const target = resolve(file, found);
  const packageRoot = file.path.split("/").slice(0, 2).join("/");
  // The only exception is a test that imports from tools/.
  if (target.startsWith(`${packageRoot}/`) || (isTest(file.path) && target.startsWith("tools/")))
    return [];
  return [
    {
      file: file.path,
      line: found.line,
      message: `imports ${target} by its path. Import the package by its name instead.`,
    },
  ];
}

function directoryFinding(file: TreeFile, found: Import): Finding[] {
  const from = brokerDirectoryOf(file.path);
  if (from === undefined || !found.specifier.startsWith(".")) return [];
  const to = brokerDirectoryOf(resolve(file, found));
  if (to === from) return [];
  const allowed = brokerLayers[from];
  if (allowed === undefined) return [missingRow(file, `broker/src/${from}`)];
  if (to !== undefined && allowed.includes(to)) return [];
  const target = to === undefined ? "the root of broker/src" : `broker/src/${to}`;
  return [
    {
      file: file.path,
      line: found.line,
      message: `broker/src/${from} imports ${target}, but may import only: ${list(allowed)}.`,
    },
  ];
}

function missingRow(file: TreeFile, name: string): Finding {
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

function resolve(file: TreeFile, found: Import): string {
  return path.posix.join(path.posix.dirname(file.path), found.specifier);
}

function list(allowed: readonly string[]): string {
  return allowed.length === 0 ? "nothing of ours" : allowed.join(", ");
}
