import * as fs from "node:fs";
import * as path from "node:path";
import { importsOf } from "../tidy/imports.ts";

export const kinds = ["quick", "cluster", "slow"] as const;
export type Kind = (typeof kinds)[number];

export function kindOf(file: string): Kind {
  if (file.endsWith(".slow.test.ts")) return "slow";
  return file.endsWith(".cluster.test.ts") ? "cluster" : "quick";
}

/** Returns whether `npm test` omits a file. Loading the broker alone takes a process a second. */
export function isSlow(file: string): boolean {
  return /\.slow(\.cluster)?\.test\.ts$/.test(file);
}

/** Returns the test files at or below a path. */
export function findTestFiles(target: string): string[] {
  const stats = fs.statSync(target, { throwIfNoEntry: false });
  if (stats === undefined) return [];
  if (!stats.isDirectory()) return target.endsWith(".test.ts") ? [target] : [];

  return fs
    .readdirSync(target)
    .filter((name) => name !== "node_modules" && name !== "dist")
    .flatMap((name) => findTestFiles(path.join(target, name)));
}

/** Returns whether a file imports the size switch, directly or through relative imports. */
export function importsTestSize(file: string): boolean {
  const reached = new Set([path.resolve(file)]);
  for (const each of reached) {
    for (const specifier of importsOfFile(each)) {
      if (/\/test-size(\.ts)?$/.test(specifier)) return true;
      if (/^\..*\.ts$/.test(specifier)) reached.add(path.resolve(each, "..", specifier));
    }
  }
  return false;
}

const importsByFile = new Map<string, string[]>();

function importsOfFile(file: string): string[] {
  if (!importsByFile.has(file)) {
    // A test may contain the text of a program whose imports do not exist here.
    const imports = fs.existsSync(file) ? importsOf(fs.readFileSync(file, "utf8")) : [];
    importsByFile.set(
      file,
      imports.map(({ specifier }) => specifier),
    );
  }
  return importsByFile.get(file)!;
}
