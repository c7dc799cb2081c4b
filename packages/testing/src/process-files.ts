import type { Disk, DiskFile, DiskLock } from "@naru/runtime";
import { CrashError } from "@naru/runtime/simulated";
import { intercept } from "./intercept.ts";

/** Tracks a simulated process's real files and locks, and releases them when it is killed. */
export class ProcessFiles {
  readonly disk: Disk;
  readonly #files = new Set<DiskFile>();
  readonly #locks: DiskLock[] = [];
  #isKilled = false;

  constructor(disk: Disk) {
    this.disk = intercept(disk, (method, call) => {
      if (this.#isKilled) throw new CrashError("the process was killed.");
      const result = call();
      if (method === "lock") this.#locks.push(result as DiskLock);
      return method === "open" ? this.#trackFile(result as DiskFile) : result;
    });
  }

  kill(): void {
    this.#isKilled = true;
    for (const file of this.#files) file.close();
    for (const lock of this.#locks) lock.release();
  }

  #trackFile(file: DiskFile): DiskFile {
    this.#files.add(file);
    return intercept(file, (method, call) => {
      if (method === "close") this.#files.delete(file);
      return call();
    });
  }
}
