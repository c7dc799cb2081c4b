// Runs a script with a V8 code cache from an earlier process. This improves the "process start" and
// "idle" benchmarks (docs/decisions/0041-start-is-one-compiled-script.md).
const { readFileSync } = process.getBuiltinModule("node:fs");
const { createRequire, getCompileCacheDir } = process.getBuiltinModule("node:module");
const { fileURLToPath } = process.getBuiltinModule("node:url");

/** Long enough for a broker to start, and often to handle its first requests. */
const SAVE_AFTER_MS = 1_000;

/**
 * Runs the script at `url`, which must evaluate to a function of `require` and the script's URL.
 */
export function runCompiled(url) {
  const require = createRequire(url);
  const { compileCached } = require(fileURLToPath(new URL("code-cache.cjs", url)));
  const filename = fileURLToPath(url);
  // No cache directory exists with NODE_DISABLE_COMPILE_CACHE, or without a temporary directory.
  const directory = getCompileCacheDir?.();

  const { script, save } = compileCached(readFileSync(filename, "utf8"), { filename, directory });
  // oxlint-disable-next-line no-restricted-globals -- no Runtime is loaded yet
  if (save !== undefined) setTimeout(() => save(), SAVE_AFTER_MS).unref();

  script.runInThisContext()(require, url.href);
}
