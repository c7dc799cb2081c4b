import { createRequire } from "node:module";

// The native module is required when first used, and not imported: a broker that never opens a
// compressed batch should not load it, the callers are synchronous, and a top-level await would
// keep CommonJS users from requiring this package.
const require = createRequire(import.meta.url);

type Lz4 = typeof import("lz4-napi");

/** It is looked for once, because searching for a missing module takes long. */
let found: { readonly module: Lz4 | undefined } | undefined;

/** lz4 frames (lz4_flex); undefined where it is not installed. */
export function loadLz4(): Lz4 | undefined {
  return (found ??= { module: tryRequire() }).module;
}

function tryRequire(): Lz4 | undefined {
  try {
    return require("lz4-napi") as Lz4;
  } catch {
    // The module is not installed, or has no binary for this platform.
    return undefined;
  }
}
