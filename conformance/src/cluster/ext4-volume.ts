import * as fs from "node:fs";
import * as path from "node:path";
import { lastLines, output, run } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { SkipError } from "../runner/suite.ts";

const FILL_MS_MAX = 60_000;

/** A small ext4 file system on a loop device. Mounting it requires root. */
export class Ext4Volume implements AsyncDisposable {
  readonly #directory: string;
  readonly #foreignFile: string;

  /**
   * Creates `directory`, and mounts a new volume there. Skips the suite if that is not possible.
   */
  static async mount(directory: string, sizeMib: number): Promise<Ext4Volume> {
    const image = `${directory}.ext4`;
    fs.mkdirSync(directory);
    await output("mkfs.ext4", ["-q", "-m0", "-b4096", image, `${sizeMib}M`]);

    const { code, stderr } = await run("mount", ["-o", "loop", image, directory]);
    if (code === 0) return new Ext4Volume(directory);
    throw new SkipError(`no loop device can be mounted: ${lastLines(stderr, 1).trim()}`);
  }

  private constructor(directory: string) {
    this.#directory = directory;
    this.#foreignFile = path.join(directory, "foreign-file");
  }

  get freeBytes(): number {
    const { bavail, bsize } = fs.statfsSync(this.#directory);
    return bavail * bsize;
  }

  /** Takes every free block. ext4 can release some after a failed write, so this repeats. */
  async fill(): Promise<void> {
    const append = ["bs=4k", "oflag=append", "conv=notrunc,fsync", `of=${this.#foreignFile}`];

    await until("a full volume", FILL_MS_MAX, async () => {
      await run("dd", ["if=/dev/zero", ...append]);
      return this.freeBytes === 0 ? true : undefined;
    });
  }

  removeForeignFile(): void {
    fs.rmSync(this.#foreignFile);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await run("umount", ["-l", this.#directory]);
  }
}
