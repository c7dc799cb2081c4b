import * as fs from "node:fs";
import * as path from "node:path";
import type { TestRun } from "./third-party-suite.ts";
import type { Round, Runs } from "./verdicts.ts";

/**
 * The runs of a suite so far. They are stored on disk, so that an interrupted command can resume.
 */
export class Progress {
  readonly #directory: string;
  readonly #file: string;
  readonly #tests: Record<string, Runs> = {};

  /** Loads an unfinished run if `resumes` is set and one exists. Otherwise starts empty. */
  constructor(directory: string, { resumes }: { resumes: boolean }) {
    this.#directory = directory;
    this.#file = path.join(directory, "unfinished.json");
    if (resumes && fs.existsSync(this.#file)) {
      this.#tests = JSON.parse(fs.readFileSync(this.#file, "utf8")) as Record<string, Runs>;
      return;
    }
    fs.rmSync(directory, { recursive: true, force: true });
    fs.mkdirSync(directory, { recursive: true });
  }

  of(test: string): Runs {
    return this.#tests[test] ?? {};
  }

  /** Records a run. If it failed, saves its output and returns the file's path. */
  add(test: string, round: Round, { cases, output }: TestRun): string | undefined {
    this.#tests[test] = { ...this.of(test), [round]: cases };
    fs.writeFileSync(`${this.#file}.part`, JSON.stringify(this.#tests));
    fs.renameSync(`${this.#file}.part`, this.#file);
    if (!Object.values(cases).includes("failed")) return undefined;
    const file = path.join(this.#directory, `${test.replaceAll(/\W+/g, "-")}.${round}.txt`);
    fs.writeFileSync(file, output);
    return file;
  }

  /** Deletes the resume state. The output of failed tests is kept until the next run. */
  finish(): void {
    fs.rmSync(this.#file, { force: true });
  }
}
