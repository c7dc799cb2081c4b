import type { Clock } from "../clock.ts";
import { DiskError } from "../disk.ts";
import type { Random } from "../random.ts";
import type { SimulatedNode } from "./simulated-folder.ts";

/** The fraction of renames and removals that find their entry held by the virus scanner. */
const SCANNED_FRACTION = 0.05;

/**
 * The rules of Windows for open files. An open file cannot be replaced or removed, and its
 * directory cannot be renamed or removed. A file stays open until its calls in flight complete.
 */
export interface OpenFileRules {
  /** Maximum time for which a virus scanner holds a random file, which also prevents its rename. */
  readonly scanMsMax: number;
}

/** Tracks the open files of one process, and enforces `OpenFileRules`. */
export class OpenFiles {
  readonly #rules: OpenFileRules;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #handles = new Set<{ readonly node: SimulatedNode }>();
  readonly #scanEndsMs = new WeakMap<SimulatedNode, number>();

  constructor(rules: OpenFileRules, clock: Clock, random: Random) {
    this.#rules = rules;
    this.#clock = clock;
    this.#random = random;
  }

  /** Counts a file as open until the returned function is called. */
  hold(node: SimulatedNode): () => void {
    const handle = { node };
    this.#handles.add(handle);
    return () => void this.#handles.delete(handle);
  }

  /** Throws if an entry cannot be renamed. Node.js opens files in a mode that allows a rename. */
  checkRename(path: string, node: SimulatedNode): void {
    if (node.kind === "folder") this.checkRemoval(path, node);
    else if (this.#isScanned(node)) throw inUseError(path);
  }

  /** Throws if an entry cannot be removed or replaced. */
  checkRemoval(path: string, node: SimulatedNode | undefined): void {
    if (node === undefined) return;
    this.#checkClosed(path, node);
    if (this.#isScanned(node)) throw inUseError(path);
  }

  #checkClosed(path: string, node: SimulatedNode): void {
    if (node.kind === "folder") {
      for (const [name, inner] of node.names) this.#checkClosed(`${path}/${name}`, inner);
    } else if ([...this.#handles].some((handle) => handle.node === node)) throw inUseError(path);
  }

  #isScanned(node: SimulatedNode): boolean {
    const nowMs = this.#clock.monotonicMs();
    if (!this.#scanEndsMs.has(node) && this.#random.next() < SCANNED_FRACTION) {
      this.#scanEndsMs.set(node, nowMs + this.#random.next() * this.#rules.scanMsMax);
    }
    return nowMs < (this.#scanEndsMs.get(node) ?? nowMs);
  }
}

function inUseError(path: string): DiskError {
  return new DiskError(`${path}: the file is in use.`, { code: "EACCES", path, isInUse: true });
}
