import * as fs from "node:fs";
import * as path from "node:path";
import { output, RunningProcess, type RunOptions } from "@naru/harness/processes";

const LIMIT_MS = 400_000;

/** An empty npm project. */
export class UserProject {
  readonly directory: string;
  readonly #options: RunOptions;

  constructor(directory: string) {
    this.directory = directory;
    const PATH = [path.dirname(process.execPath), process.env["PATH"]].join(path.delimiter);
    this.#options = { cwd: directory, env: { PATH }, limitMs: LIMIT_MS };
    fs.mkdirSync(directory, { recursive: true });
    this.write("package.json", `{ "private": true }\n`);
  }

  write(name: string, text: string): void {
    fs.writeFileSync(path.join(this.directory, name), text);
  }

  /** Runs a command that must succeed, and returns its standard output. */
  run([command = "", ...args]: readonly string[], input = ""): Promise<string> {
    return output(command, args, { ...this.#options, input });
  }

  start([command = "", ...args]: readonly string[]): RunningProcess {
    return new RunningProcess(command, args, this.#options);
  }

  /** Returns the number and the total size of the installed packages. */
  installedSize(): { packageCount: number; bytes: number } {
    const modules = path.join(this.directory, "node_modules");
    const names = fs.readdirSync(modules, { recursive: true, encoding: "utf8" });
    const files = names.map((name) => fs.lstatSync(path.join(modules, name)));
    return {
      packageCount: names.filter((name) => /^(@[^/]+\/)?[^/@.]+\/package\.json$/.test(name)).length,
      bytes: files.reduce((sum, file) => sum + (file.isFile() ? file.size : 0), 0),
    };
  }
}
