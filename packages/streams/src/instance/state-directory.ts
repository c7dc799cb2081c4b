/**
 * The state directory of one process. It uses the first number that no running process has locked.
 *
 *   <stateDir>/<applicationId>/<number>/.lock
 *                                       process-id   in group.instance.id and transactional.id
 *                                       <task>/<store>.sqlite
 *                                       global/<store>.sqlite
 */
import { isDiskError, renameWhenFree, type Disk, type DiskLock, type Runtime } from "@naru/runtime";
import { defaultStateDir } from "../node/machine.ts";
import { sqliteOpener } from "../node/sqlite-storage.ts";
import type { StreamsSettings } from "../options/streams-options.ts";
import { MemoryStorage, type Storage } from "../state/storage.ts";
import type { StoreSpec } from "../state/store-spec.ts";
import { isInMemory } from "../task/task-host.ts";

const PROCESS_COUNT_MAX = 1_024;
const ID_BYTES = 16;

export class StateDirectory {
  readonly processId: string;
  /** Whether an earlier process used this id, and so may still be a member of the group. */
  readonly isInherited: boolean;
  readonly #disk: Disk;
  readonly #settings: StreamsSettings;
  readonly #path: string;
  readonly #lock: DiskLock;
  readonly #openFile: ((path: string) => Storage) | undefined;
  /** Directories that are being deleted, by task. */
  readonly #removals = new Map<string, Promise<void>>();

  constructor({ disk, random }: Runtime, settings: StreamsSettings, stores: readonly StoreSpec[]) {
    // SQLite cannot write to a simulated disk, so stores stay in memory there.
    const needsSqlite =
      disk.outlivesProcess === true && stores.some((store) => !isInMemory(store, settings));
    this.#openFile = settings.openStorage ?? (needsSqlite ? sqliteOpener() : undefined);

    this.#disk = disk;
    this.#settings = settings;
    [this.#path, this.#lock] = lockUnusedDirectory(
      disk,
      `${settings.stateDir ?? defaultStateDir()}/${settings.applicationId}`,
    );

    const path = `${this.#path}/process-id`;
    try {
      this.isInherited = disk.stat(path)?.bytes === 2 * ID_BYTES;
      if (!this.isInherited)
        writeText(disk, path, Buffer.from(random.bytes(new Uint8Array(ID_BYTES))).toString("hex"));
      this.processId = Buffer.from(disk.readWhole(path, 2 * ID_BYTES)).toString();
    } catch (error) {
      this.release();
      throw error;
    }
  }

  /** Returns the ids of the tasks that have files here. */
  storedTasks(): string[] {
    if (this.#disk.stat(this.#path) === undefined) return [];
    return this.#disk
      .list(this.#path)
      .map(({ name }) => name)
      .filter((name) => /^\d+_\d+$/.test(name));
  }

  /**
   * Opens a store. `previous` is its storage from before an abort, which is reused if it is in
   * memory.
   */
  async open(taskId: string, store: StoreSpec, previous?: Storage): Promise<Storage> {
    if (this.#openFile === undefined || isInMemory(store, this.#settings))
      return previous ?? new MemoryStorage();
    previous?.close();
    await this.#removals.get(taskId);
    this.#disk.makeFolder(`${this.#path}/${taskId}`);
    if (store.logging === false) await this.#moveIfRenumbered(taskId, store);
    return this.#openFile(this.#fileOf(taskId, store));
  }

  async remove(taskId: string): Promise<void> {
    const removal = this.#disk.removeFolder(`${this.#path}/${taskId}`);
    this.#removals.set(taskId, removal);
    await removal.finally(() => this.#removals.delete(taskId));
  }

  release(): void {
    this.#lock.release();
  }

  /** Moves a store that cannot be restored, if a deployment has renumbered its sub-topology. */
  async #moveIfRenumbered(taskId: string, store: StoreSpec): Promise<void> {
    const exists = (path: string): boolean => this.#disk.stat(path) !== undefined;
    const target = this.#fileOf(taskId, store);
    if (exists(target)) return;

    const source = this.storedTasks()
      .filter((id) => id.split("_")[1] === taskId.split("_")[1] && !this.#removals.has(id))
      .map((id) => this.#fileOf(id, store))
      .find(exists);
    if (source === undefined) return;

    // The database moves last, so that the next start completes an interrupted move.
    if (exists(`${source}-wal`)) await renameWhenFree(this.#disk, `${source}-wal`, `${target}-wal`);
    await renameWhenFree(this.#disk, source, target);
  }

  #fileOf(taskId: string, { name }: StoreSpec): string {
    return `${this.#path}/${taskId}/${name}.sqlite`;
  }
}

function lockUnusedDirectory(disk: Disk, parent: string): [path: string, lock: DiskLock] {
  for (let number = 1; ; number += 1) {
    const path = `${parent}/${number}`;
    disk.makeFolder(path);
    try {
      return [path, disk.lock(`${path}/.lock`)];
    } catch (error) {
      if (!isDiskError(error) || error.code !== "LOCKED" || number === PROCESS_COUNT_MAX)
        throw error;
    }
  }
}

function writeText(disk: Disk, path: string, text: string): void {
  const file = disk.open(path, { mode: "any" });
  try {
    file.truncate(0);
    file.append([Buffer.from(text)]);
  } finally {
    file.close();
  }
}
