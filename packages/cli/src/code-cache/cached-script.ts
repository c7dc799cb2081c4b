// Compiles a script with a V8 code cache from an earlier process
// (docs/decisions/0041-start-is-one-compiled-script.md).
//
// Node's compile cache is created before a module runs, so it contains no lazily compiled
// functions, and a broker compiles thousands of them. This cache is saved after the script has run.
//
//   0             4            8
//   ┌─────────────┬────────────┬───────────────────┐
//   │ CRC of text │ CRC of code│ code              │   V8 itself checks neither
//   └─────────────┴────────────┴───────────────────┘
//
// The CRCs detect damage, not tampering. A file is trusted because the current user owns it.
import type { Script } from "node:vm";

// An import would load all lazy exports of these modules. The functions are read now, so that a
// test's spies do not record the cache's calls.
const { closeSync, fstatSync, openSync, readFileSync, renameSync, unlinkSync, writeSync } =
  process.getBuiltinModule("node:fs");

const HEADER_BYTES = 8;

export interface CachedScript {
  readonly script: Script;
  /** Saves the functions compiled so far, and never throws. Undefined if the cache was used. */
  readonly save: (() => void) | undefined;
}

/** Compiles `text`, with the code that `directory` has for `filename`. */
export function compileCached(
  text: string,
  { filename, directory }: { readonly filename: string; readonly directory: string | undefined },
): CachedScript {
  const vm = process.getBuiltinModule("node:vm");
  if (directory === undefined)
    return { script: new vm.Script(text, { filename }), save: undefined };

  const key = crc32(`${process.version} ${process.arch} ${filename}`);
  const file = `${directory}/naru-${key.toString(16)}`;
  const textCrc = crc32(text);
  const script = new vm.Script(text, { filename, cachedData: readCode(file, textCrc) });

  const isCached = script.cachedDataRejected === false;
  return { script, save: isCached ? undefined : () => saveCode(file, textCrc, script) };
}

/**
 * Returns the cached code, or undefined if the file is missing, corrupt, owned by another user, or
 * was built from different source text.
 */
function readCode(file: string, textCrc: number): Buffer | undefined {
  return unlessThrown(() => {
    const bytes = withFile(file, "r", (descriptor) => {
      const isOwned = fstatSync(descriptor).uid === (process.geteuid?.() ?? 0);
      return isOwned ? readFileSync(descriptor) : Buffer.alloc(0);
    });

    const code = bytes.subarray(HEADER_BYTES);
    return headerOf(textCrc, code).equals(bytes.subarray(0, HEADER_BYTES)) ? code : undefined;
  });
}

function saveCode(file: string, textCrc: number, script: Script): void {
  // Several processes and threads may save at once. Each writes its own temporary file, and the
  // last rename wins.
  const { threadId } = process.getBuiltinModule("node:worker_threads");
  const tempFile = `${file}.${process.pid}.${threadId}`;

  try {
    withFile(tempFile, "wx", (descriptor) => {
      const code = script.createCachedData();
      writeSync(descriptor, Buffer.concat([headerOf(textCrc, code), code]));
    });
    renameSync(tempFile, file);
  } catch {
    // The cache is optional. The next process compiles the script again.
    unlessThrown(() => unlinkSync(tempFile));
  }
}

function headerOf(textCrc: number, code: Buffer): Buffer {
  return Buffer.from(Uint32Array.of(textCrc, crc32(code)).buffer);
}

function crc32(data: string | Buffer): number {
  return process.getBuiltinModule("node:zlib").crc32(data);
}

function withFile<Result>(
  file: string,
  flags: string,
  use: (descriptor: number) => Result,
): Result {
  const descriptor = openSync(file, flags, 0o600);
  try {
    return use(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

export function unlessThrown<Result>(attempt: () => Result): Result | undefined {
  try {
    return attempt();
  } catch {
    return undefined;
  }
}
