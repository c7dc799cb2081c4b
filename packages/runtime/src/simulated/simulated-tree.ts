import { DiskError } from "../disk.ts";
import type { Random } from "../random.ts";
import type { SimulatedDiskCore } from "./simulated-disk-core.ts";
import { SimulatedFolder, UnsyncedEntries } from "./simulated-folder.ts";
import type { EntryUpdate, SimulatedNode } from "./simulated-folder.ts";

/** The directory tree of a simulated disk, which resolves paths to files and directories. */
export class SimulatedTree {
  readonly #core: SimulatedDiskCore;
  readonly root: SimulatedFolder;
  readonly #unsynced: UnsyncedEntries;

  /**
   * `survivingTree` is the root after a crash, or a killed process's tree with its unsynced
   * changes.
   */
  constructor(
    core: SimulatedDiskCore,
    survivingTree: SimulatedFolder | SimulatedTree,
    options: { isVolatile: boolean },
  ) {
    this.#core = core;
    this.root = survivingTree instanceof SimulatedTree ? survivingTree.root : survivingTree;
    this.#unsynced =
      survivingTree instanceof SimulatedTree
        ? survivingTree.#unsynced
        : new UnsyncedEntries(options);
    countBytes(this.root, core);
  }

  /** The number of the latest directory change. */
  get changeCount(): number {
    return this.#unsynced.changeCount;
  }

  find(path: string): SimulatedNode | undefined {
    let node: SimulatedNode | undefined = this.root;
    for (const name of pathSegments(path)) {
      if (node?.kind !== "folder") return undefined;
      node = node.names.get(name);
    }
    return node;
  }

  existing(path: string): SimulatedNode {
    const node = this.find(path);
    if (node === undefined) throw diskError("ENOENT", path, "no such file or directory");
    return node;
  }

  directory(path: string): SimulatedFolder {
    const node = this.existing(path);
    if (node.kind !== "folder") throw diskError("OTHER", path, "is not a directory");
    return node;
  }

  /** Adds a node at a path that does not exist yet. */
  put(path: string, node: SimulatedNode): void {
    this.#change([this.#entryUpdate(path, node)]);
  }

  makeFolder(path: string): void {
    let ancestorPath = "";
    for (const name of pathSegments(path)) {
      ancestorPath += `/${name}`;
      const node = this.find(ancestorPath);
      if (node === undefined) this.put(ancestorPath, new SimulatedFolder(this.#core.nowMs()));
      else if (node.kind === "file")
        throw diskError("EEXIST", ancestorPath, "is a file, not a directory");
    }
  }

  rename(from: string, to: string): void {
    const node = this.existing(from);
    const replaced = this.find(to);
    if (replaced === node) return;
    if (node.kind === "folder" && `${normalizePath(to)}/`.startsWith(`${normalizePath(from)}/`)) {
      throw diskError("OTHER", from, "a directory cannot be moved into itself");
    }
    if (replaced !== undefined && (replaced.kind === "folder" || node.kind === "folder")) {
      throw diskError("EEXIST", to, "exists already");
    }
    this.#change([this.#entryUpdate(from, undefined), this.#entryUpdate(to, node)]);
    if (replaced !== undefined) this.#core.onUnlinked(replaced);
  }

  remove(path: string): void {
    const node = this.existing(path);
    this.#change([this.#entryUpdate(path, undefined)]);
    if (node.kind === "file") this.#core.onUnlinked(node);
  }

  /** Removes the entries one by one, so that a crash can leave a partial result. */
  removeFolder(path: string): void {
    for (const [name, node] of this.directory(path).names) {
      if (node.kind === "folder") this.removeFolder(`${path}/${name}`);
      else this.remove(`${path}/${name}`);
    }
    this.remove(path);
  }

  /** Makes the directory's changes durable, up to change number `upTo`. */
  syncNames(directory: SimulatedFolder, upTo: number): void {
    this.#unsynced.markSynced(directory, upTo);
  }

  afterCrash(random: Random): SimulatedFolder {
    return this.#unsynced.afterCrash(this.root, random);
  }

  #change(updates: readonly EntryUpdate[]): void {
    this.#unsynced.change(updates);
    for (const { directory } of updates) directory.modifiedMs = this.#core.nowMs();
  }

  #entryUpdate(path: string, node: SimulatedNode | undefined): EntryUpdate {
    const names = pathSegments(path);
    const name = names.pop();
    if (name === undefined) throw diskError("OTHER", path, "the root directory cannot be renamed");
    return { directory: this.directory(names.join("/")), name, node };
  }
}

function countBytes(directory: SimulatedFolder, core: SimulatedDiskCore): void {
  for (const node of directory.names.values()) {
    if (node.kind === "folder") countBytes(node, core);
    else core.addUsedBytes(node, node.content.length);
  }
}

function pathSegments(path: string): string[] {
  // On Windows, `path.resolve` turns /data into C:\data.
  const posix = path[1] === ":" ? path.slice(2).replaceAll("\\", "/") : path;
  return posix.split("/").filter((name) => name !== "" && name !== ".");
}

/** Returns the same text for every spelling of a path. */
export function normalizePath(path: string): string {
  return pathSegments(path).join("/");
}

function diskError(code: "ENOENT" | "EEXIST" | "OTHER", path: string, reason: string): DiskError {
  return new DiskError(`${path}: ${reason}.`, { code, path });
}
