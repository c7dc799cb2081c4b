import { createRequire } from "node:module";
import * as path from "node:path";

/**
 * Loads an optional package, resolved from the module `from`. Returns undefined if it is not
 * installed. In a bundle, `from` may be undefined, and resolution starts at the main script.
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
