import * as fs from "node:fs";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { nodeRuntime } from "@naru/runtime/node";
import type { OpenSettings, Storage, StorageEngine } from "../state/storage.ts";
import { rocksDbStorage } from "./rocksdb/rocksdb-engine.ts";
import { sqliteOpener } from "./sqlite-storage.ts";

export const engines = {
  sqlite: { name: "sqlite", open: sqliteOpener() },
  rocksdb: rocksDbStorage(),
} as const satisfies Record<string, StorageEngine>;

const opened: Storage[] = [];

/** The files of one store, in a new directory. */
export class StoreOnDisk {
  readonly directory = `${newDirectory("store")}/0_1`;
  readonly path = `${this.directory}/rows`;
  /** Followed by a number, this is the path of a damaged store without a changelog. */
  readonly damagedPrefix = `${this.directory}-rows.damaged-`;
  readonly #engine: StorageEngine;
  readonly #settings: OpenSettings;

  constructor(engine: StorageEngine, settings: Partial<OpenSettings> = {}) {
    this.#engine = engine;
    this.#settings = { isRestorable: true, clock: nodeRuntime().clock, ...settings };
    fs.mkdirSync(this.directory);
  }

  open(): Storage {
    opened.push(this.#engine.open(this.path, this.#settings));
    return opened.at(-1)!;
  }

  /** Returns a copy of the files as they are, which is what a kill leaves. */
  copy(): StoreOnDisk {
    const copy = new StoreOnDisk(this.#engine, this.#settings);
    fs.cpSync(this.directory, copy.directory, { recursive: true });
    return copy;
  }
}

/** Closes and deletes all stores. */
export function removeStores(): void {
  for (const storage of opened.splice(0)) storage.close();
  removeAllDirectories();
}
