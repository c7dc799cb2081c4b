// The entry point of dist/code-cache.cjs. It imports no other package, because it runs before them.
export { compileCached } from "./cached-script.ts";
export { preloadChunks } from "./preload-chunks.ts";
