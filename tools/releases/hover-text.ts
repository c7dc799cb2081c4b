import * as path from "node:path";
import { ts, type Api, type TypeScript } from "./entry-points.ts";

/**
 * Returns the public names for which an editor shows no description, as `file name`. It checks
 * every export, and the methods and accessors of exported classes and interfaces.
 */
export function namesWithoutHoverText(api: Api): string[] {
  const { checker } = api;
  const publicNames = new Map<TypeScript.Symbol, string>();
  for (const entry of api.entries) {
    for (const { name, symbol } of api.exportsOf(entry)) {
      publicNames.set(symbol, name);
      for (const member of methodsOf(checker, symbol))
        publicNames.set(member, `${name}.${member.name}`);
    }
  }
  return [...publicNames]
    .filter(([symbol]) => isDeclaredInRepo(symbol))
    .filter(([symbol]) => symbol.getDocumentationComment(checker).length === 0)
    .map(([symbol, name]) => `${locationOf(symbol.declarations![0]!)} ${name}`);
}

/** Returns the instance and static methods, including inherited ones. */
function methodsOf(
  checker: TypeScript.TypeChecker,
  symbol: TypeScript.Symbol,
): TypeScript.Symbol[] {
  if ((symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface)) === 0) return [];
  return [checker.getDeclaredTypeOfSymbol(symbol), checker.getTypeOfSymbol(symbol)]
    .flatMap((type) => type.getProperties())
    .filter(({ flags }) => (flags & (ts.SymbolFlags.Method | ts.SymbolFlags.Accessor)) !== 0)
    // Skips private names, and well-known symbols such as Symbol.asyncDispose.
    .filter(({ name }) => !/^(#|__@)/.test(name));
}

function isDeclaredInRepo({ declarations }: TypeScript.Symbol): boolean {
  return declarations?.[0]?.getSourceFile().fileName.includes("/node_modules/") === false;
}

function locationOf(node: TypeScript.Node): string {
  return path
    .relative(".", node.getSourceFile().fileName)
    .replace(/\/dist\/(.*)\.d\.ts$/, "/src/$1.ts");
}
