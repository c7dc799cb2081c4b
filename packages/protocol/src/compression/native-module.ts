import { createRequire } from "node:module";

type Lz4 = typeof import("lz4-napi");

/** It is looked for once, because searching for a missing module takes long. */
let found: { readonly module: Lz4 | undefined } | undefined;

/** lz4 frames (lz4_flex); undefined where it is not installed. */
export function loadLz4(): Lz4 | undefined {
  return (found ??= { module: tryRequire() }).module;
}

// Required on first use rather than imported: a broker that never opens a compressed batch should
// not load it, the callers are synchronous, and bundlers cannot include a native module.
function tryRequire(): Lz4 | undefined {
  try {
    return createRequire(import.meta.url)("lz4-napi") as Lz4;
  } catch {
    // It is not installed or has no binary for this platform, or a bundler removed `import.meta`.
    return undefined;
  }
}
