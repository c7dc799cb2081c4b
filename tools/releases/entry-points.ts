import * as fs from "node:fs";
import { createRequire } from "node:module";
import * as path from "node:path";
import type TypeScript from "../../node_modules/@microsoft/api-extractor/node_modules/typescript/lib/typescript.js";

/** TypeScript 7 has no stable compiler API, so this is the version that API Extractor installs. */
export const ts: typeof TypeScript = createRequire(import.meta.resolve("@microsoft/api-extractor"))(
  "typescript",
);
export type { TypeScript };

/** A public entry point of a package. */
export interface EntryPoint {
  /** The import specifier, such as `@naru/client/config`. */
  readonly specifier: string;
  /** The package's directory, relative to the root. */
  readonly directory: string;
  readonly file: string;
}

/** The public entry points of a source tree, with a type checker for them. */
export interface Api {
  readonly entries: readonly EntryPoint[];
  readonly checker: TypeScript.TypeChecker;
  /** The exports of an entry point, sorted by name, with aliases resolved. */
  exportsOf(entry: EntryPoint): Export[];
}

export interface Export {
  readonly name: string;
  readonly symbol: TypeScript.Symbol;
  /** Whether it exists at run time. */
  readonly isValue: boolean;
}

type Target = string | { readonly "@naru/source"?: string; readonly types?: string };

/** Lists the entry points of the packages below `root`, including the internal ones. */
function allEntryPoints(root: string, from: "dist" | "src"): EntryPoint[] {
  return fs
    .readdirSync(path.join(root, "packages"))
    .flatMap((name) => entryPointsOf(root, `packages/${name}`, from));
}

/** Returns whether users can import an entry point, as the drop-in or as a subpath of `naru`. */
function isPublished({ specifier }: EntryPoint, root: string): boolean {
  const subpath = specifier.replace("@naru/", "");
  return subpath === "kafkajs" || fs.existsSync(`${root}/packages/cli/src/exports/${subpath}.ts`);
}

/** Reads the packages below `root`. `dist` is faster than `src`, but needs `tsc -b`. */
export function readApi(root: string, from: "dist" | "src"): Api {
  const all = allEntryPoints(root, from);
  const entries = all.filter((entry) => isPublished(entry, root));
  const program = ts.createProgram(
    entries.map(({ file }) => file),
    {
      module: ts.ModuleKind.NodeNext,
      lib: ["lib.esnext.d.ts"],
      paths: Object.fromEntries(all.map(({ specifier, file }) => [specifier, [file]])),
      strict: true,
      types: [],
    },
  );
  const checker = program.getTypeChecker();
  const exportsOf = ({ file, specifier }: EntryPoint): Export[] => {
    const source = program.getSourceFile(file);
    if (source === undefined)
      throw new Error(`${specifier}: ${file} is missing. Run npm run build.`);
    const module = checker.getSymbolAtLocation(source)!;
    const values = new Set(
      checker
        .getTypeOfSymbol(module)
        .getProperties()
        .map(({ name }) => name),
    );
    return checker
      .getExportsOfModule(module)
      .map((symbol) => ({
        name: symbol.name,
        symbol: resolveAlias(checker, symbol),
        isValue: values.has(symbol.name) && !isTypeOnly(checker, symbol),
      }))
      .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  };
  return { entries, checker, exportsOf };
}

/** Resolves an import or a re-export to the declared symbol. */
export function resolveAlias(
  checker: TypeScript.TypeChecker,
  symbol: TypeScript.Symbol,
): TypeScript.Symbol {
  return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
}

function isTypeOnly(checker: TypeScript.TypeChecker, symbol: TypeScript.Symbol): boolean {
  if ((symbol.flags & ts.SymbolFlags.Alias) === 0) return false;
  if (symbol.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration) === true) return true;
  const next = checker.getImmediateAliasedSymbol(symbol);
  return next !== undefined && isTypeOnly(checker, next);
}

function entryPointsOf(root: string, directory: string, from: "dist" | "src"): EntryPoint[] {
  const manifest = fs.readFileSync(path.join(root, directory, "package.json"), "utf8");
  const { name, exports = {} } = JSON.parse(manifest) as {
    name: string;
    exports?: Record<string, Target>;
  };
  return Object.entries(exports).flatMap(([subpath, target]) => {
    const conditions: Exclude<Target, string> =
      typeof target === "string" ? { "@naru/source": target } : target;
    const { types = "./dist/", "@naru/source": source } = conditions;
    if (source?.endsWith(".ts") !== true) return [];
    // The types of @naru/kafkajs are written by hand, and are not in dist.
    const compiled = source.replace("./src/", "./dist/").replace(/\.ts$/, ".d.ts");
    const entryFile = types.startsWith("./dist/") ? { src: source, dist: compiled }[from] : types;
    const specifier = name + subpath.slice(1);
    const file = path.join(root, directory, entryFile);
    const isFromPattern = subpath.includes("*");
    return (isFromPattern ? matchesOf(path.join(root, directory, source)) : [""]).map((match) => ({
      specifier: specifier.replace("*", match),
      directory,
      file: file.replace("*", match),
    }));
  });
}

/** Returns the names that the `*` in `directory/*.ts` matches. */
function matchesOf(pattern: string): string[] {
  return fs
    .readdirSync(path.dirname(pattern), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts") && !/\.(test|fixture)\.ts$/.test(name))
    .map((name) => name.slice(0, -".ts".length).replaceAll(path.sep, "/"))
    .toSorted();
}
