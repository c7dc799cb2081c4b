import type { Random } from "../random.ts";
import { SimulatedInode } from "./simulated-inode.ts";

export type SimulatedNode = SimulatedInode | SimulatedFolder;

/** A directory, with its visible entries and its durable entries. */
export class SimulatedFolder {
  readonly kind = "folder";
  readonly names = new Map<string, SimulatedNode>();
  readonly durableNames = new Map<string, SimulatedNode>();
  modifiedMs: number;

  constructor(modifiedMs: number) {
    this.modifiedMs = modifiedMs;
  }
}

/** A change of one directory entry. `node` is undefined if the entry is removed. */
export interface EntryUpdate {
  readonly directory: SimulatedFolder;
  readonly name: string;
  readonly node: SimulatedNode | undefined;
}

/** Entry changes that take effect atomically. A rename has two. */
interface EntryChange {
  readonly number: number;
  readonly updates: readonly EntryUpdate[];
}

/**
 * The ordered list of unsynced directory changes. In a crash, a journaling file system keeps a
 * prefix of them. POSIX guarantees only what a directory sync covered, so this simulation may keep
 * any subset. Each change is atomic.
 */
export class UnsyncedEntries {
  #changes: EntryChange[] = [];
  #changeCount = 0;
  readonly #isVolatile: boolean;

  /** A volatile disk never crashes, so it does not track changes. */
  constructor(options: { isVolatile: boolean }) {
    this.#isVolatile = options.isVolatile;
  }

  /** The number of the latest change. A sync that starts now covers all changes up to it. */
  get changeCount(): number {
    return this.#changeCount;
  }

  /** Applies a change to the visible entries immediately. */
  change(updates: readonly EntryUpdate[]): void {
    for (const { directory, name, node } of updates) setEntry(directory.names, name, node);
    if (this.#isVolatile) return;
    this.#changeCount += 1;
    this.#changes.push({ number: this.#changeCount, updates });
  }

  /**
   * Makes the directory's changes up to `upTo` durable, with the earlier changes they depend on.
   */
  markSynced(directory: SimulatedFolder, upTo: number): void {
    const directories = new Set([directory]);
    const durable = new Set<EntryChange>();
    for (const change of this.#changes.toReversed()) {
      const isAffected = change.updates.some((update) => directories.has(update.directory));
      if (change.number > upTo || !isAffected) continue;
      durable.add(change);
      for (const update of change.updates) directories.add(update.directory);
    }
    for (const change of this.#changes) {
      if (durable.has(change)) applyDurably(change);
    }
    this.#changes = this.#changes.filter((change) => !durable.has(change));
  }

  /** Returns a random outcome of a crash as a new tree, and leaves the old tree unchanged. */
  afterCrash(root: SimulatedFolder, random: Random): SimulatedFolder {
    const outcome = random.integer(4);
    const prefix = random.integer(this.#changes.length + 1);
    const kept = this.#changes.filter((_, at) => {
      if (outcome === 0) return false;
      if (outcome === 1) return true;
      return outcome === 2 ? at < prefix : random.integer(2) === 0;
    });
    return new CrashTreeCopier(kept, random).directory(root);
  }
}

/**
 * Returns the tree after a crash, with all entries, and with files as written back by `untilMs`.
 */
export function treeAfterWriteBack(directory: SimulatedFolder, untilMs: number): SimulatedFolder {
  const copy = new SimulatedFolder(directory.modifiedMs);
  for (const [name, node] of directory.names) {
    const { modifiedMs } = node;
    const survivor =
      node.kind === "folder"
        ? treeAfterWriteBack(node, untilMs)
        : new SimulatedInode({ content: node.writtenBack(untilMs), modifiedMs, isVolatile: false });
    copy.names.set(name, survivor);
    copy.durableNames.set(name, survivor);
  }
  return copy;
}

/** Copies the directories and files that survive a crash. */
class CrashTreeCopier {
  readonly #kept: readonly EntryChange[];
  readonly #random: Random;
  readonly #copies = new Map<SimulatedNode, SimulatedNode>();

  constructor(kept: readonly EntryChange[], random: Random) {
    this.#kept = kept;
    this.#random = random;
  }

  directory(directory: SimulatedFolder): SimulatedFolder {
    const names = new Map(directory.durableNames);
    for (const update of this.#kept.flatMap((change) => change.updates)) {
      if (update.directory === directory) setEntry(names, update.name, update.node);
    }
    const copy = new SimulatedFolder(directory.modifiedMs);
    this.#copies.set(directory, copy);
    for (const [name, node] of names) {
      const survivor = this.#copies.get(node) ?? this.#copyOf(node);
      copy.names.set(name, survivor);
      copy.durableNames.set(name, survivor);
    }
    return copy;
  }

  #copyOf(node: SimulatedNode): SimulatedNode {
    if (node.kind === "folder") return this.directory(node);
    const { modifiedMs } = node;
    const content = node.afterCrash(this.#random);
    const copy = new SimulatedInode({ content, modifiedMs, isVolatile: false });
    this.#copies.set(node, copy);
    return copy;
  }
}

function applyDurably(change: EntryChange): void {
  for (const { directory, name, node } of change.updates)
    setEntry(directory.durableNames, name, node);
}

function setEntry(
  names: Map<string, SimulatedNode>,
  name: string,
  node: SimulatedNode | undefined,
): void {
  if (node === undefined) names.delete(name);
  else names.set(name, node);
}
