// Loads the chunks of `naru/testing` with a code cache, because most test runners start a process
// for each test file (docs/decisions/0041-start-is-one-compiled-script.md).
//
// Invariant: each chunk becomes an ordinary entry of `require.cache`, so all entry points share its
// classes. The entry point then requires its chunks as usual, so skipping this step is always safe.
import { compileCached, unlessThrown } from "./cached-script.ts";

/** The members of a CommonJS module that Node's loader calls, and that `require` hooks wrap. */
interface LoadableModule extends NodeJS.Module {
  load(filename: string): void;
  _compile?: (source: string, filename: string) => unknown;
}

/** `TestSession` publishes here when a broker or cluster has closed. */
const CLOSE_CHANNEL = "naru:testing:close";

/**
 * Loads the chunks that are not loaded yet. `names` are relative to `entry`, and list each chunk
 * after its dependencies. The cache is saved when the first test broker has closed.
 */
export function preloadChunks(entry: NodeJS.Module, names: readonly string[]): void {
  const directory = isLoadedByNode(entry) && isCacheAllowed() ? cacheDirectory() : undefined;
  if (directory === undefined) return;

  const { cache, resolve } = process.getBuiltinModule("node:module").createRequire(entry.filename);
  const saves: (() => void)[] = [];
  for (const filename of names.map((name) => resolve(name))) {
    if (filename in cache) continue;

    const save = loadChunk(filename, entry, directory);
    if (save !== undefined) saves.push(save);
  }
  if (saves.length === 0) return;

  process.getBuiltinModule("node:diagnostics_channel").subscribe(CLOSE_CHANNEL, () => {
    for (const save of saves.splice(0)) save();
  });
}

/** Returns false in a bundle, in the sandboxes of Jest and Vitest, and on Bun and Deno. */
function isLoadedByNode(entry: NodeJS.Module): boolean {
  if ("bun" in process.versions || "deno" in process.versions) return false;

  const { Module } = process.getBuiltinModule("node:module");
  // oxlint-disable-next-line unicorn/no-instanceof-builtins -- it must be false in another realm
  const isMainRealm = process.getBuiltinModule("node:vm").Script instanceof Function;
  return isMainRealm && entry instanceof Module && entry.filename.endsWith("testing.cjs");
}

function isCacheAllowed(): boolean {
  // V8 reports less precise coverage for cached functions.
  const isDisabled = "NODE_DISABLE_COMPILE_CACHE" in process.env || process.env["NODE_V8_COVERAGE"];
  // Node reports no file owners on Windows.
  return !isDisabled && process.geteuid !== undefined;
}

/** Returns Node's compile cache directory if the application enabled it, or else a private one. */
function cacheDirectory(): string | undefined {
  const { existsSync, lstatSync, mkdirSync } = process.getBuiltinModule("node:fs");
  const uid = process.geteuid!();

  return unlessThrown(() => {
    const directory =
      process.getBuiltinModule("node:module").getCompileCacheDir?.() ??
      `${process.getBuiltinModule("node:os").tmpdir()}/naru-code-cache-${uid}`;
    if (!existsSync(directory)) mkdirSync(directory, { mode: 0o700 });

    // Another user may have created that name in the shared temporary directory.
    const stats = lstatSync(directory);
    return stats.isDirectory() && stats.uid === uid ? directory : undefined;
  });
}

/**
 * Loads a chunk through Node's loader and its hooks, and replaces only the compilation of this one
 * module. Returns a function that saves the chunk's code, unless the code came from the cache.
 */
function loadChunk(
  filename: string,
  parent: NodeJS.Module,
  directory: string,
): (() => void) | undefined {
  const { Module, createRequire } = process.getBuiltinModule("node:module");
  const require = createRequire(filename);
  const chunk = new Module(filename, parent) as LoadableModule;

  let save: (() => void) | undefined;
  chunk._compile = (source) => {
    // The wrapper shares the first line with "use strict", so stack traces keep their positions.
    const text = `(function (exports, require, module, __filename, __dirname) {${source}\n})`;
    const compiled = compileCached(text, { filename, directory });
    save = compiled.save;

    const run = compiled.script.runInThisContext() as (...args: unknown[]) => unknown;
    return run.call(chunk.exports, chunk.exports, require, chunk, filename, chunk.path);
  };

  chunk.load(filename);
  delete chunk._compile;
  require.cache[filename] = chunk;
  return save;
}
