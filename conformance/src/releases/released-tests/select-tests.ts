import * as path from "node:path";
import { isTest } from "../../../../tools/tidy/tree.ts";
import type { PublicModules } from "./public-modules.ts";

/** The sources of a release. Paths are relative to its root. */
export interface ReleaseSources {
  readonly publicModules: PublicModules;
  read(file: string): string;
}

// The formatter starts each statement on a new line. Type imports do not exist at run time.
const VALUE_IMPORT = /^(?:import|export) (?!type )(?:([^;"]*?) from )?"([^"]+)"/gm;
const INTERNAL_ENTRY_POINT = /^@?naru\/.*\/(tools|parts)$/;

/** Returns whether a file belongs to a package, and is neither a test, a fixture nor test data. */
export function isProductFile(file: string): boolean {
  return file.startsWith("packages/") && !isTest(file) && !/\/(test|testdata)\//.test(file);
}

/** Returns whether a test, with its fixtures and the harness, imports only public values. */
export function usesOnlyPublicApi(testFile: string, sources: ReleaseSources): boolean {
  const files = new Set([testFile]);

  for (const file of files) {
    for (const [, clause = "", specifier = ""] of sources.read(file).matchAll(VALUE_IMPORT)) {
      if (INTERNAL_ENTRY_POINT.test(specifier)) return false;

      const target = resolveFile(specifier, { from: file });
      if (target === undefined) continue;

      const exports = sources.publicModules.get(target);
      if (!isProductFile(target)) files.add(target);
      else if (!importedNames(clause).every((name) => exports?.has(name))) return false;
    }
  }

  return true;
}

function resolveFile(specifier: string, { from }: { from: string }): string | undefined {
  if (specifier.startsWith(".")) return path.posix.join(from, "..", specifier);
  if (!specifier.startsWith("@naru/harness/")) return undefined;

  return `${specifier.replace("@naru/harness", "harness/src")}.ts`;
}

/** Returns the values that an import clause names, or `*` if it has no list of names. */
function importedNames(clause: string): string[] {
  if (!clause.startsWith("{")) return ["*"];

  return clause
    .split(/[{},]/)
    .map((item) => item.trim().replace(/ as \w+$/, ""))
    .filter((name) => name !== "" && !name.startsWith("type "));
}
