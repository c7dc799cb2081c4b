import { createRequire } from "node:module";

type Lz4 = typeof import("lz4-napi");

/** Cached, because resolving a missing module is slow. */
let cached: { readonly module: Lz4 | undefined } | undefined;

/** Returns the native lz4 module (lz4_flex), or undefined if it is not installed. */
export function loadLz4(): Lz4 | undefined {
  return (cached ??= { module: tryRequire() }).module;
}

// Loaded with `require` on first use. A broker that never decompresses a batch should not load it,
// the callers are synchronous, and bundlers cannot include a native module.
function tryRequire(): Lz4 | undefined {
  try {
    return createRequire(import.meta.url)("lz4-napi") as Lz4;
  } catch {
    // It is not installed or has no binary for this platform, or a bundler removed `import.meta`.
    return undefined;
  }
}
