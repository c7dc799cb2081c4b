// Runs a script with a V8 code cache from an earlier process. This improves the "process start" and
// "idle" benchmarks (docs/decisions/0041-start-is-one-compiled-script.md).
//
// Node's compile cache is created before a module runs, so it contains no lazily compiled
// functions, and startup compiles thousands of them. This cache is written one second after
// startup, to the same directory.
//
//   0             4            8
//   ┌─────────────┬────────────┬───────────────────┐
//   │ CRC of text │ CRC of code│ code              │   V8 itself checks neither
//   └─────────────┴────────────┴───────────────────┘
const fs = process.getBuiltinModule("node:fs");
const { createRequire, getCompileCacheDir } = process.getBuiltinModule("node:module");
const { fileURLToPath } = process.getBuiltinModule("node:url");
const { Script } = process.getBuiltinModule("node:vm");
const { crc32 } = process.getBuiltinModule("node:zlib");

const HEADER_BYTES = 8;
/** Long enough for a broker to start, and often to handle its first requests. */
const SAVE_AFTER_MS = 1_000;

/**
 * Runs the script at `url`, which must evaluate to a function of `require` and the script's URL.
 */
export function runCompiled(url) {
  const filename = fileURLToPath(url);
  const text = fs.readFileSync(filename);
  const textCrc = crc32(text);
  // No cache directory exists on Node 20, with NODE_DISABLE_COMPILE_CACHE, or without a temporary
  // directory.
  const directory = getCompileCacheDir?.();
  const cacheFile = directory ? `${directory}/naru-${crc32(filename).toString(16)}` : undefined;
  const cachedData = cacheFile && readCode(cacheFile, textCrc);
  const script = new Script(text.toString(), { filename, cachedData });
  if (cacheFile !== undefined && script.cachedDataRejected !== false) {
    // oxlint-disable-next-line no-restricted-globals -- no Runtime is loaded yet
    setTimeout(saveCode, SAVE_AFTER_MS, cacheFile, textCrc, script).unref();
  }
  script.runInThisContext()(createRequire(url), url.href);
}

/**
 * Returns the cached code, or undefined if the file is missing, corrupt, owned by another user, or
 * was built from different source text.
 */
function readCode(file, textCrc) {
  try {
    const descriptor = fs.openSync(file);
    const isOwned = fs.fstatSync(descriptor).uid === (process.geteuid?.() ?? 0);
    const bytes = isOwned ? fs.readFileSync(descriptor) : Buffer.alloc(0);
    fs.closeSync(descriptor);
    const code = bytes.subarray(HEADER_BYTES);
    return headerOf(textCrc, code).equals(bytes.subarray(0, HEADER_BYTES)) ? code : undefined;
  } catch {
    return undefined;
  }
}

function saveCode(file, textCrc, script) {
  const code = script.createCachedData();
  // Several brokers may start at once. Each writes its own temporary file, and the last rename
  // wins.
  const tempFile = `${file}.${process.pid}`;
  try {
    fs.writeFileSync(tempFile, Buffer.concat([headerOf(textCrc, code), code]), {
      flag: "wx",
      mode: 0o600,
    });
    fs.renameSync(tempFile, file);
  } catch {
    // The cache is optional. The next start compiles the script again.
    fs.rm(tempFile, () => {});
  }
}

function headerOf(textCrc, code) {
  return Buffer.from(Uint32Array.of(textCrc, crc32(code)).buffer);
}
