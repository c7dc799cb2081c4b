import { StreamsError } from "@naru/streams";
import {
  MemoryStorage,
  type Checkpoint,
  type Storage,
  type Write,
} from "../../../packages/streams/src/state/storage.ts";

interface Commit {
  readonly writes: readonly Write[];
  readonly checkpoint: Checkpoint;
}

/**
 * The state store files of one machine. Replaces SQLite, and stores each file as a list of commits.
 */
export class SimulatedFiles {
  isFull = false;
  readonly #commits = new Map<string, Commit[]>();

  get paths(): string[] {
    return [...this.#commits.keys()];
  }

  /** Drops the last commits of each file, as a power loss can with a write-ahead log. */
  losePower(lostCount: () => number): void {
    for (const commits of this.#commits.values())
      commits.length = Math.max(0, commits.length - lostCount());
  }

  readonly open = (path: string): Storage => {
    const commits = this.#commits.get(path) ?? [];
    this.#commits.set(path, commits);
    return new SimulatedFile(commits, () => {
      if (this.isFull) throw new StreamsError("STORE_FAILED", `${path}: the disk is full.`);
    });
  };
}

class SimulatedFile extends MemoryStorage {
  readonly #commits: Commit[];
  readonly #checkSpace: () => void;
  readonly #uncommitted: Write[] = [];

  constructor(commits: Commit[], checkSpace: () => void) {
    super();
    this.#commits = commits;
    this.#checkSpace = checkSpace;
    for (const write of commits.flatMap(({ writes }) => writes)) super.write(write);
    this.checkpoint = commits.at(-1)?.checkpoint;
  }

  override write(write: Write): void {
    this.#uncommitted.push(write);
    super.write(write);
  }

  override commit(checkpoint: Checkpoint): void {
    this.#checkSpace();
    this.#commits.push({ writes: this.#uncommitted.splice(0), checkpoint });
    super.commit(checkpoint);
  }

  override clear(): void {
    this.#commits.length = 0;
    super.clear();
  }
}
