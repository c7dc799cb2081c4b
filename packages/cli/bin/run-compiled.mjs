// Runs a script with the code that V8 compiled for it in an earlier process. It serves the rows
// "process start" and "idle" of the bench (docs/decisions/0041-start-is-one-compiled-script.md).
//
// Node's own compile cache is made before a module runs, so it lacks every function, and a start
// compiles some thousand of them. This one is made a second after the start, in the same folder.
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

const HEAD_BYTES = 8;
/** By then a broker has started, and often had its first requests. */
const SAVE_AFTER_MS = 1_000;

/** Runs the script at `url`, whose text is a function of `require` and its own address. */
export function runCompiled(url) {
  const filename = fileURLToPath(url);
  const text = fs.readFileSync(filename);
  const textCrc = crc32(text);
  // There is none on Node 20, with NODE_DISABLE_COMPILE_CACHE, or without a temporary directory.
  const folder = getCompileCacheDir?.();
  const cacheFile = folder ? `${folder}/naru-${crc32(filename).toString(16)}` : undefined;
  const cachedData = cacheFile && readCode(cacheFile, textCrc);
  const script = new Script(text.toString(), { filename, cachedData });
  if (cacheFile !== undefined && script.cachedDataRejected !== false) {
    // oxlint-disable-next-line no-restricted-globals -- no Runtime is loaded yet
    setTimeout(saveCode, SAVE_AFTER_MS, cacheFile, textCrc, script).unref();
  }
  script.runInThisContext()(createRequire(url), url.href);
}

/** undefined when the file is missing, damaged, another user's, or made for another text. */
function readCode(file, textCrc) {
  try {
    const descriptor = fs.openSync(file);
    const isOwn = fs.fstatSync(descriptor).uid === (process.geteuid?.() ?? 0);
    const bytes = isOwn ? fs.readFileSync(descriptor) : Buffer.alloc(0);
    fs.closeSync(descriptor);
    const code = bytes.subarray(HEAD_BYTES);
    return headOf(textCrc, code).equals(bytes.subarray(0, HEAD_BYTES)) ? code : undefined;
  } catch {
    return undefined;
  }
}

function saveCode(file, textCrc, script) {
  const code = script.createCachedData();
  // Several brokers may start at once: each writes a file of its own, and the last name wins.
  const own = `${file}.${process.pid}`;
  try {
    fs.writeFileSync(own, Buffer.concat([headOf(textCrc, code), code]), {
      flag: "wx",
      mode: 0o600,
    });
    fs.renameSync(own, file);
  } catch {
    // The next start compiles again.
    fs.rm(own, () => {});
  }
}

function headOf(textCrc, code) {
  return Buffer.from(Uint32Array.of(textCrc, crc32(code)).buffer);
}
