/**
 * Builds a data directory in a subdirectory of itself, which no broker accepts:
 *
 *   1. Extract the files into the subdirectory.
 *   2. Once the archive is verified, sync them, and skip the IDs that were issued after the backup.
 *   3. List their names, so that a repeated restore can remove them, and move them up.
 *   4. Remove the subdirectory.
 *
 * The subdirectory stays after a failure. Otherwise a broker would start as a new, empty cluster.
 */
import * as fs from "node:fs";
import { dirname } from "node:path";
import {
  CLEAN_SHUTDOWN,
  deletedDirectoryName,
  forEachConcurrently,
  isSystemDirectory,
  LOCK,
  lockDirectory,
  META_PROPERTIES,
  replaceFile,
  RESTORE_DIRECTORY,
  recordRestoreTime,
  skipIssuedIds,
  type BackupFile,
} from "@naru/broker/tools";
import type { Runtime } from "@naru/runtime";
import { closeToOthers, makePrivateDirectory } from "@naru/runtime/node";
import { isRoot } from "../preserve-file-owner.ts";
import type { ArchiveContents, Chunks } from "./archive.ts";
import { skipSchemaIds } from "./skip-schema-ids.ts";
import type { Cleanup } from "./with-cleanup.ts";

const SYNC_CONCURRENCY = 16;
/** A file in the subdirectory that lists the entries that are being moved up. */
const MOVED_NAMES = "naru-moved-names";

export class RestoredDirectory {
  readonly #runtime: Runtime;
  readonly #path: string;
  readonly #staging: string;

  /** Throws unless the directory is missing or empty. Writes nothing. */
  constructor(runtime: Runtime, path: string) {
    this.#runtime = runtime;
    this.#path = path;
    this.#staging = `${path}/${RESTORE_DIRECTORY}`;
    this.#checkEmpty();
  }

  async begin(cleanup: Cleanup): Promise<void> {
    const { disk } = this.#runtime;
    const lock = await lockDirectory(disk, this.#path);
    cleanup(() => lock.release());
    this.#checkEmpty();
    this.#assignToOwner([`${this.#path}/${LOCK}`]);

    closeToOthers(this.#path);
    makePrivateDirectory(this.#staging);
    await disk.syncFolder(this.#path);
    if (!fs.lstatSync(this.#staging).isDirectory())
      throw new Error(`${this.#staging} is not a directory. Choose another --data-dir.`);
    this.#assignToOwner([this.#staging]);

    fs.rmSync(`${this.#path}/${CLEAN_SHUTDOWN}`, { force: true });
    this.#removeExtracted();
    cleanup(() => this.#removeExtracted());
  }

  async write({ name }: BackupFile, chunks: Chunks): Promise<void> {
    const { disk } = this.#runtime;
    const path = `${this.#staging}/${name}`;

    disk.makeFolder(dirname(path));
    const file = disk.open(path, { mode: "new" });
    try {
      for await (const chunk of chunks) file.append([chunk]);
    } finally {
      file.close();
    }
  }

  /** Makes the directory startable. Returns any warnings. */
  async complete(contents: ArchiveContents): Promise<string[]> {
    const { createdMs } = contents;
    const staging = this.#staging;

    this.#setModifiedTimes(contents);
    await recordRestoreTime(this.#runtime, staging);
    const image = await skipIssuedIds(this.#runtime, staging, createdMs);
    const warnings = await skipSchemaIds(this.#runtime, staging, image, createdMs);

    const names = fs.readdirSync(staging, { recursive: true, encoding: "utf8" });
    const paths = names.map((name) => `${staging}/${name}`);
    this.#assignToOwner(paths);
    await forEachConcurrently(paths, SYNC_CONCURRENCY, (path) => this.#sync(path));

    await this.#moveUp();
    return warnings;
  }

  /**
   * Gives each file the age that it had at the broker's last write. Retention counts from these
   * times, and would otherwise delete the records of an old backup soon after the start.
   */
  #setModifiedTimes({ createdMs, files }: ArchiveContents): void {
    const newestMs = files.reduce((max, { modifiedMs }) => Math.max(max, modifiedMs), 0);
    const pauseMs = Math.max(0, this.#runtime.clock.nowMs() - Math.min(newestMs, createdMs));

    for (const { name, modifiedMs } of files) {
      // Half a millisecond survives the rounding of the conversion from seconds.
      const seconds = (modifiedMs + pauseMs + 0.5) / 1_000;
      fs.lutimesSync(`${this.#staging}/${name}`, seconds, seconds);
    }
  }

  async #moveUp(): Promise<void> {
    const { disk } = this.#runtime;
    const [path, staging] = [this.#path, this.#staging];

    const others = fs.readdirSync(staging).filter((name) => name !== META_PROPERTIES);
    const list = Buffer.from([...others, META_PROPERTIES].join("\n"));
    await replaceFile(disk, `${staging}/${MOVED_NAMES}`, list);

    for (const name of others) await disk.renameWhenFree(`${staging}/${name}`, `${path}/${name}`);
    await disk.syncFolder(path);
    await disk.renameWhenFree(`${staging}/${META_PROPERTIES}`, `${path}/${META_PROPERTIES}`);

    // One rename ends the restore. A broker removes a directory with this name.
    const deleted = `${path}/${deletedDirectoryName("naru-restore", 0, "0".repeat(32))}`;
    await disk.renameWhenFree(staging, deleted);
    await disk.syncFolder(path);
    fs.rmSync(deleted, { recursive: true });
  }

  #checkEmpty(): void {
    const path = this.#path;
    if (this.#hasMovedAll()) {
      throw new Error(
        `An earlier restore into ${path} has moved all its files into place. ` +
          `Remove the subdirectory ${RESTORE_DIRECTORY}, and start the broker.`,
      );
    }

    // `rm -rf data/*` leaves the hidden marker of a clean shutdown.
    const ignored = new Set([LOCK, RESTORE_DIRECTORY, CLEAN_SHUTDOWN, ...this.#movedNames()]);
    const names = (fs.existsSync(path) ? fs.readdirSync(path) : [])
      .filter((name) => !ignored.has(name))
      .filter((name) => !isSystemDirectory(this.#runtime.disk, `${path}/${name}`));
    if (names.length === 0) return;

    throw new Error(
      `${path} is not empty: found ${names.slice(0, 3).join(", ")}${names.length > 3 ? " and more" : ""}. ` +
        "Stop any broker and move the directory aside, or choose another --data-dir.",
    );
  }

  /** Returns whether a restore ended just before it removed its subdirectory. */
  #hasMovedAll(): boolean {
    return this.#movedNames().includes(META_PROPERTIES);
  }

  /** Returns the entries that a restore has moved up. It cannot have moved a staged one. */
  #movedNames(): string[] {
    const list = `${this.#staging}/${MOVED_NAMES}`;
    if (!fs.existsSync(list)) return [];

    const listed = new Set(fs.readFileSync(list, "utf8").split("\n"));
    return fs
      .readdirSync(this.#path)
      .filter((name) => listed.has(name) && !fs.existsSync(`${this.#staging}/${name}`));
  }

  #removeExtracted(): void {
    if (this.#hasMovedAll()) return;

    for (const name of this.#movedNames()) fs.rmSync(`${this.#path}/${name}`, { recursive: true });
    for (const name of fs.existsSync(this.#staging) ? fs.readdirSync(this.#staging) : [])
      fs.rmSync(`${this.#staging}/${name}`, { recursive: true, force: true });
  }

  /** The user that owns the directory could not open the files of root. */
  #assignToOwner(paths: readonly string[]): void {
    const { uid, gid } = fs.statSync(this.#path);
    if (!isRoot() || uid === 0) return;

    for (const path of paths) fs.lchownSync(path, uid, gid);
  }

  async #sync(path: string): Promise<void> {
    const { disk } = this.#runtime;
    if (disk.stat(path)?.kind === "folder") return await disk.syncFolder(path);

    const file = disk.open(path, { mode: "existing" });
    await file.sync().finally(() => file.close());
  }
}
