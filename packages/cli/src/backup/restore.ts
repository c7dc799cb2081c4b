import * as fs from "node:fs";
import { resolve } from "node:path";
import { DamagedBatches, type DamagedBatch } from "@naru/broker/tools";
import { dateAt } from "@naru/runtime/node";
import type { Io } from "../io.ts";
import { isRoot } from "../preserve-file-owner.ts";
import type { Services } from "../services.ts";
import { readArchive, type ArchiveContents, type Chunks } from "./archive.ts";
import type { RestoreOptions } from "./backup-options.ts";
import { CHUNK_BYTES } from "./backup-source.ts";
import { CopyProgress, describeFiles } from "./copy-progress.ts";
import { RestoredDirectory } from "./restored-directory.ts";
import { withCleanup } from "./with-cleanup.ts";

const LISTED_PARTITIONS_MAX = 20;

/** Runs `restore`, which verifies an archive and extracts it into an empty data directory. */
export async function restore(
  options: RestoreOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { runtime } = services;
  const path = resolve(options.dataDir);
  const directory = options.check ? undefined : new RestoredDirectory(runtime, path);

  return await withCleanup(services.stop, async (cleanup) => {
    // A wrong file must not leave a directory in which a broker starts as a new, empty cluster.
    await directory?.begin(cleanup);

    let progress: CopyProgress;
    let damage!: DamagedBatches;
    const contents = await readArchive(openInput(options.file, io), {
      onContents({ files }) {
        progress = new CopyProgress(io, runtime.clock, files);
        damage = new DamagedBatches(files);
      },
      async onFile(file, chunks) {
        const verified = damage.verify(file, progress.count(chunks));
        if (directory !== undefined) await directory.write(file, verified);
        else for await (const _ of verified);
      },
    });

    if (directory === undefined) {
      if (damage.found.length > 0) {
        throw new Error(
          `${describeDamage(damage.found)}Keep your earlier archives. ` +
            "'naru restore' without --check restores this one, including the damage.",
        );
      }
      io.err(`The archive is intact: ${describeContents(contents)}.`);
      return 0;
    }

    const warnings = await directory.complete(contents);
    io.err(`Restored ${describeContents(contents)} into ${path}.`);
    printAdvice(path, io);
    for (const warning of warnings) io.err(warning);
    if (damage.found.length > 0) {
      io.err(
        `Warning: ${describeDamage(damage.found)}Consumers cannot read these batches, and the ` +
          'broker may not start. See "What to do" in docs/operating/damaged-data.md.',
      );
    }
    return 0;
  });
}

function openInput(file: string, io: Io): Chunks {
  if (file !== "-") {
    if (!fs.existsSync(file)) throw new Error(`The archive ${file} does not exist.`);
    if (fs.statSync(file).isDirectory())
      throw new Error(`${file} is a directory. Name an archive of 'naru backup'.`);
    return fs.createReadStream(file, { fd: fs.openSync(file, "r"), highWaterMark: CHUNK_BYTES });
  }

  if (io.isInteractive)
    throw new Error("Standard input is a terminal. Redirect it, or name the archive's file.");
  return io.input;
}

function describeContents({ createdMs, files }: ArchiveContents): string {
  return `${describeFiles(files)} from ${dateAt(createdMs).toISOString()}`;
}

function describeDamage(found: readonly DamagedBatch[]): string {
  const lines = found
    .slice(0, LISTED_PARTITIONS_MAX)
    .map(
      ({ partition, offset, file, position, problem }) =>
        `  ${partition} at offset ${offset}: the batch at byte ${position} of ${file} ${problem}.\n`,
    );
  return `The data directory had damaged records in ${found.length} partition(s) when it was backed up:\n${lines.join("")}`;
}

function printAdvice(path: string, io: Io): void {
  io.err(
    "Restart all clients, because offsets that were issued after the backup will be reused. " +
      "Passwords and ACLs are those of the backup. Restore any secure directory separately.",
  );
  io.err(
    "Before you restart a streams application, move its stateDir aside on every instance. " +
      "Its stores can contain updates from after the backup, which would make its results wrong. " +
      "Stores with logging: false cannot be rebuilt, so keep the moved directories.",
  );

  if (isRoot() && fs.statSync(path).uid === 0)
    io.err("The files belong to root. If the broker runs as another user, run chown -R on them.");
}
