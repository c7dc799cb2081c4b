import { createRequire } from "node:module";
import * as path from "node:path";

/**
 * Loads a package that may not be installed, as the module at `from` would; undefined when it is
 * not there. In an application's bundle `from` may be undefined, and the search starts at the
 * application's main script.
 */
export function optionalModule(name: string, from: string | undefined): unknown {
  const load = createRequire(from ?? path.resolve(process.argv[1] ?? "main.js"));
  try {
    return load(name);
  } catch (error) {
    if ((error as { readonly code?: unknown }).code === "MODULE_NOT_FOUND") return undefined;
    throw error;
  }
}
