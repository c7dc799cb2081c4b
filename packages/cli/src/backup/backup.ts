import * as fs from "node:fs";
import { basename, dirname, join, resolve, sep } from "node:path";
import { pipeline } from "node:stream/promises";
import type { Runtime } from "@naru/runtime";
import type { Io } from "../io.ts";
import { preserveFileOwner } from "../preserve-file-owner.ts";
import { formatBinaryBytes } from "../progress.ts";
import type { Services } from "../services.ts";
import { packArchive, type Chunks } from "./archive.ts";
import type { BackupOptions } from "./backup-options.ts";
import { CHUNK_BYTES, openSource, type BackupSource } from "./backup-source.ts";
import { CopyProgress, describeFiles, sizeOf } from "./copy-progress.ts";
import { withCleanup, type Cleanup } from "./with-cleanup.ts";

const STDOUT = 1;

/** Runs `backup`, which writes the data directory of a single broker to an archive. */
export async function backup(options: BackupOptions, services: Services, io: Io): Promise<number> {
  const { runtime } = services;
  const path = resolve(options.dataDir);
  const target = options.file === "-" ? undefined : targetOf(options.file, path);
  if (target === undefined && process.stdout.isTTY)
    throw new Error("Standard output is a terminal. Redirect it, or name a file for the archive.");

  return await withCleanup(services.stop, async (cleanup) => {
    const source = await openSource(preserveFileOwner(runtime, path), path, cleanup);
    if (source.isStopped)
      io.err(`No broker responded. ${path} is locked, so none can start until the backup ends.`);
    checkSpace(source, { path, target });

    const { files } = source;
    const progress = new CopyProgress(io, runtime.clock, files);
    const archive = packArchive({ createdMs: runtime.clock.nowMs(), files }, (index) =>
      progress.count(source.read(index)),
    );
    if (target === undefined) await writeToOutput(archive, io);
    else await writeToFile(archive, target, { runtime, cleanup });

    io.err(`Backed up ${describeFiles(files)}. Copy any secure directory separately.`);
    return 0;
  });
}

/** Returns the real path of the archive, which a rename will replace. */
function targetOf(file: string, dataPath: string): string {
  if (file.endsWith(sep) || fs.statSync(file, { throwIfNoEntry: false })?.isFile() === false)
    throw new Error(`${file} is not a regular file. Name a file, or use - for standard output.`);
  if (!fs.existsSync(dirname(file)))
    throw new Error(`The directory ${dirname(file)} does not exist. Create it first.`);

  const target = fs.existsSync(file)
    ? fs.realpathSync(file)
    : join(fs.realpathSync(dirname(file)), basename(file));
  if (fs.existsSync(dataPath) && target.startsWith(fs.realpathSync(dataPath) + sep))
    throw new Error(`${file} is inside the data directory. Write the archive elsewhere.`);

  return target;
}

/** Throws if the archive would take space that the running broker needs. */
function checkSpace(
  { files, spareBytes }: BackupSource,
  { path, target }: { readonly path: string; readonly target: string | undefined },
): void {
  if (spareBytes === null || sizeOf(files) < spareBytes) return;

  const output = target === undefined ? fs.fstatSync(STDOUT) : fs.statSync(dirname(target));
  if (output.dev !== fs.statSync(path).dev || output.isFIFO()) return;

  throw new Error(
    `The archive needs ${formatBinaryBytes(sizeOf(files))}, but the broker can spare only ` +
      `${formatBinaryBytes(spareBytes)} of its volume. Write the archive to another volume.`,
  );
}

async function writeToOutput(archive: Chunks, io: Io): Promise<void> {
  for await (const chunk of archive) {
    await io.write(chunk);
    if (io.outputEnded.aborted) break;
  }

  // The last chunks may still be buffered.
  const error = await new Promise((done) => process.stdout.write("", done));
  if (error || io.outputEnded.aborted)
    throw new Error("Standard output was closed before the end of the archive.");
}

/** Replaces the target only with a complete and synced archive. */
async function writeToFile(
  archive: Chunks,
  target: string,
  { runtime, cleanup }: { readonly runtime: Runtime; readonly cleanup: Cleanup },
): Promise<void> {
  const partial = `${target}.${runtime.random.integer(2 ** 32).toString(16)}.partial`;
  const fd = fs.openSync(partial, "wx", 0o600);
  cleanup(() => fs.rmSync(partial, { force: true }));

  const file = fs.createWriteStream(partial, { fd, flush: true, highWaterMark: 4 * CHUNK_BYTES });
  await pipeline(archive, file).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code !== "ENOSPC") throw cause;
    throw new Error(`The volume of ${target} is full. Free space, or use another one.`, { cause });
  });

  await runtime.disk.renameWhenFree(partial, target);
  await runtime.disk.syncFolder(dirname(target));
}
