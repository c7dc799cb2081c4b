/**
 * Builds a data directory in a subdirectory of itself, which no broker accepts:
 *
 *   1. Extract the files into the subdirectory.
 *   2. Once the archive is verified, sync them, and skip the IDs that were issued after the backup.
 *   3. Move them up, with meta.properties last, and remove the subdirectory.
 *
 * The subdirectory stays after a failure. Otherwise a broker would start as a new, empty cluster.
 */
import * as fs from "node:fs";
import { dirname } from "node:path";
import {
  expiredTopics,
  forEachConcurrently,
  isSystemDirectory,
  LOCK,
  lockDirectory,
  META_PROPERTIES,
  RESTORE_DIRECTORY,
  skipIssuedIds,
  type BackupFile,
} from "@naru/broker/tools";
import { renameWhenFree, type Runtime } from "@naru/runtime";
import { isRoot } from "../preserve-file-owner.ts";
import type { ArchiveContents, Chunks } from "./archive.ts";
import type { Cleanup } from "./with-cleanup.ts";

const SYNC_CONCURRENCY = 16;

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

    fs.mkdirSync(this.#staging, { recursive: true });
    await disk.syncFolder(this.#path);
    if (!fs.lstatSync(this.#staging).isDirectory())
      throw new Error(`${this.#staging} is not a directory. Choose another --data-dir.`);
    this.#emptyStaging();
    cleanup(() => this.#emptyStaging());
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

  /** Makes the directory startable. Returns the topics that have expired records. */
  async complete({ createdMs, files }: ArchiveContents): Promise<string[]> {
    const { disk } = this.#runtime;
    const staging = this.#staging;

    for (const { name, modifiedMs } of files) {
      // Half a millisecond survives the rounding of the conversion from seconds.
      const seconds = (modifiedMs + 0.5) / 1_000;
      fs.lutimesSync(`${staging}/${name}`, seconds, seconds);
    }
    const image = await skipIssuedIds(this.#runtime, staging, createdMs);
    const expired = await expiredTopics(this.#runtime, staging, image);

    const names = fs.readdirSync(staging, { recursive: true, encoding: "utf8" });
    const paths = names.map((name) => `${staging}/${name}`);
    this.#assignToOwner(paths);
    await forEachConcurrently(paths, SYNC_CONCURRENCY, (path) => this.#sync(path));

    const moveUp = (name: string): Promise<void> =>
      renameWhenFree(disk, `${staging}/${name}`, `${this.#path}/${name}`);
    for (const name of fs.readdirSync(staging)) if (name !== META_PROPERTIES) await moveUp(name);
    await disk.syncFolder(this.#path);
    await moveUp(META_PROPERTIES);
    fs.rmdirSync(staging);
    await disk.syncFolder(this.#path);

    return expired;
  }

  #checkEmpty(): void {
    const path = this.#path;
    const names = (fs.existsSync(path) ? fs.readdirSync(path) : [])
      .filter((name) => name !== LOCK && name !== RESTORE_DIRECTORY)
      .filter((name) => !isSystemDirectory(this.#runtime.disk, `${path}/${name}`));
    if (names.length === 0) return;

    throw new Error(
      `${path} is not empty: found ${names.slice(0, 3).join(", ")}${names.length > 3 ? " and more" : ""}. ` +
        "Stop any broker and move the directory aside, or choose another --data-dir.",
    );
  }

  #emptyStaging(): void {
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
