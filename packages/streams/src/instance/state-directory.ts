/**
 * The state directory of one process. It uses the first number that no running process has locked.
 *
 *   <stateDir>/<applicationId>/<number>/.lock
 *                                       process-id   in group.instance.id and transactional.id
 *                                       <task>/<store>.sqlite or <store>.rocksdb/
 *                                       global/<store>.sqlite or <store>.rocksdb/
 *
 * Only their owner can enter `<applicationId>` and `<number>`, which protects all files below.
 */
import { isDiskError } from "@naru/runtime";
import type { Clock, Disk, DiskLock, Runtime } from "@naru/runtime";
import { sqliteOpener } from "../node/sqlite-storage.ts";
import { defaultStateDir, restrictToOwner, usableDefaultStateDir } from "../node/state-access.ts";
import type { StreamsSettings } from "../options/streams-options.ts";
import { MemoryStorage, type Storage, type StorageEngine } from "../state/storage.ts";
import type { StoreSpec } from "../state/store-spec.ts";
import { StreamsError } from "../streams-error.ts";
import { isInMemory } from "../task/task-host.ts";
import { TimeSlicer } from "./time-slicer.ts";

const PROCESS_COUNT_MAX = 1_024;
const ID_BYTES = 16;

const ENGINES = {
  sqlite: { title: "SQLite", selection: "remove the storage option", other: "rocksdb" },
  rocksdb: { title: "RocksDB", selection: "set storage: rocksDbStorage()", other: "sqlite" },
} as const;

export class StateDirectory {
  readonly processId: string;
  /** Whether an earlier process used this id, and so may still be a member of the group. */
  readonly isInherited: boolean;
  readonly #disk: Disk;
  readonly #settings: StreamsSettings;
  readonly #path: string;
  readonly #lock: DiskLock;
  readonly #isRestorable: (store: StoreSpec) => boolean;
  readonly #clock: Clock;
  readonly #timeSlicer: TimeSlicer;
  readonly #openFile: StorageEngine["open"] | undefined;
  /** Directories that are being deleted, by task. */
  readonly #removals = new Map<string, Promise<void>>();

  /** `restoredFrom` has the names of the stores that a source topic restores. */
  constructor(
    runtime: Runtime,
    settings: StreamsSettings,
    stores: readonly StoreSpec[],
    restoredFrom: ReadonlyMap<string, unknown> = new Map(),
  ) {
    const { disk, random, clock } = runtime;
    this.#openFile = openerOf(disk, settings, stores);
    this.#isRestorable = ({ name, logging }) => logging !== false || restoredFrom.has(name);
    this.#clock = clock;
    this.#timeSlicer = new TimeSlicer(clock);
    this.#disk = disk;
    this.#settings = settings;

    const { applicationId, stateDir } = settings;
    const isReal = disk.outlivesProcess === true;
    const root = stateDir ?? (isReal ? usableDefaultStateDir(applicationId) : defaultStateDir());
    [this.#path, this.#lock] = lockUnusedDirectory(disk, `${root}/${applicationId}`);
    // The application's directory may be a mount point, whose mode cannot be changed.
    if (isReal) for (const each of [`${root}/${applicationId}`, this.#path]) restrictToOwner(each);

    const path = `${this.#path}/process-id`;
    try {
      for (const store of stores) this.#checkEngine(store);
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

    const isRestorable = this.#isRestorable(store);
    if (isRestorable) await this.#removeIfEngineChanged(taskId, store);
    if (store.logging === false) await this.#moveIfRenumbered(taskId, store);

    // Opening a store blocks for milliseconds, and all tasks start together.
    while (this.#timeSlicer.isSpent()) await this.#timeSlicer.pause();
    return this.#openFile(this.#pathOf(taskId, store), { isRestorable, clock: this.#clock });
  }

  async remove(taskId: string): Promise<void> {
    const removal = this.#disk.removeFolder(`${this.#path}/${taskId}`);
    this.#removals.set(taskId, removal);
    await removal.finally(() => this.#removals.delete(taskId));
  }

  release(): void {
    this.#lock.release();
  }

  /** Throws if starting would replace the only copy of a store with an empty one. */
  #checkEngine(store: StoreSpec): void {
    if (this.#isRestorable(store) || isInMemory(store, this.#settings)) return;
    const other = ENGINES[this.#engineName].other;
    const [ownPath, otherPath] = [this.#engineName, other].map((engine) =>
      this.storedTasks()
        .map((id) => this.#pathOf(id, store, engine))
        .find((path) => this.#exists(path)),
    );
    if (otherPath === undefined) return;

    const advice =
      ownPath === undefined
        ? `Its rows are in ${otherPath}. To keep them, ${ENGINES[other].selection}. To start ` +
          `with an empty store, move the ${store.name}.${other} files of all tasks`
        : `It has rows in both ${ownPath} and ${otherPath}. Select the engine whose rows you ` +
          "want, and move the store's other files in all tasks";
    throw new StreamsError(
      "STORE_ENGINE_CHANGED",
      `Store ${store.name} has logging: false, so it cannot be restored into ` +
        `${ENGINES[this.#engineName].title}. ${advice} out of ${this.#path}.`,
    );
  }

  /** Deletes the files of the other engine, which become outdated as soon as this one writes. */
  async #removeIfEngineChanged(taskId: string, store: StoreSpec): Promise<void> {
    const other = ENGINES[this.#engineName].other;
    if (!this.#exists(this.#pathOf(taskId, store, other))) return;

    // Both exist after a rollback to a release that knows only SQLite, and either may be outdated.
    for (const engine of [this.#engineName, other]) {
      for (const suffix of ["", "-wal", "-shm"]) {
        const path = this.#pathOf(taskId, store, engine) + suffix;
        const kind = this.#disk.stat(path)?.kind;
        if (kind !== undefined)
          await (kind === "file" ? this.#disk.unlink(path) : this.#disk.removeFolder(path));
      }
    }
  }

  /** Moves a store that cannot be restored, if a deployment has renumbered its sub-topology. */
  async #moveIfRenumbered(taskId: string, store: StoreSpec): Promise<void> {
    const target = this.#pathOf(taskId, store);
    if (this.#exists(target)) return;

    const source = this.storedTasks()
      .filter((id) => id.split("_")[1] === taskId.split("_")[1] && !this.#removals.has(id))
      .map((id) => this.#pathOf(id, store))
      .find((path) => this.#exists(path));
    if (source === undefined) return;

    // The database moves last, so that the next start completes an interrupted move.
    if (this.#exists(`${source}-wal`))
      await this.#disk.renameWhenFree(`${source}-wal`, `${target}-wal`);
    await this.#disk.renameWhenFree(source, target);
  }

  get #engineName(): StorageEngine["name"] {
    return this.#settings.storage?.name ?? "sqlite";
  }

  #pathOf(taskId: string, { name }: StoreSpec, engine = this.#engineName): string {
    return `${this.#path}/${taskId}/${name}.${engine}`;
  }

  #exists(path: string): boolean {
    return this.#disk.stat(path) !== undefined;
  }
}

/** Returns undefined if all stores are in memory. */
function openerOf(
  disk: Disk,
  settings: StreamsSettings,
  stores: readonly StoreSpec[],
): StorageEngine["open"] | undefined {
  const { openStorage, storage } = settings;
  if (openStorage !== undefined) return (path) => openStorage(path);

  // A database cannot write to a simulated disk, so stores stay in memory there.
  if (disk.outlivesProcess !== true || stores.every((store) => isInMemory(store, settings)))
    return undefined;
  return storage === undefined ? sqliteOpener() : storage.open.bind(storage);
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
