import * as path from "node:path";
import { readApi } from "../../../../tools/releases/entry-points.ts";

/** An export of a public entry point. */
export interface PublicExport {
  readonly specifier: string;
  readonly name: string;
}

/** The public values of each product file, by the name under which that file exports them. */
export type PublicModules = ReadonlyMap<string, ReadonlyMap<string, PublicExport>>;

/** Returns a checkout's public entry points, and the files that declare their values. */
export function readPublicModules(checkout: string): PublicModules {
  const api = readApi(checkout, "src");
  const modules = new Map<string, Map<string, PublicExport>>();

  for (const entry of api.entries) {
    for (const { name, symbol, isValue } of api.exportsOf(entry)) {
      if (!isValue) continue;

      const locations: [file: string, name: string][] = [[entry.file, name]];
      const source = symbol.valueDeclaration?.getSourceFile();
      if (source !== undefined) locations.push([source.fileName, symbol.name]);

      for (const [absolute, localName] of locations) {
        const file = path.relative(checkout, absolute);
        if (!file.startsWith(`${entry.directory}/src/`)) continue;

        const exports = modules.get(file) ?? new Map<string, PublicExport>();
        modules.set(file, exports.set(localName, { specifier: entry.specifier, name }));
      }
    }
  }

  return modules;
}
