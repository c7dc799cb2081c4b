import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { RunningProcess } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";

const WAIT_MS = 60_000;

/** Checks the "KEY VERSION" lines that successive processes write. Versions count from 1. */
export class VersionLedger {
  readonly applied = new Set<string>();
  #lineCount = 0;

  get repeatCount(): number {
    return this.#lineCount - this.applied.size;
  }

  /**
   * Runs a program until the lines of all processes are enough, kills it, and checks its lines.
   * `argsOf` receives the file that the program must append to.
   */
  async runUntilKilled(
    argsOf: (file: string) => string[],
    isEnough: (applied: ReadonlySet<string>) => boolean | Promise<boolean>,
  ): Promise<void> {
    const file = path.join(newDirectory("version-ledger"), "ledger");
    const lines = (): string[] => fs.readFileSync(file, "utf8").split("\n").slice(0, -1);
    fs.writeFileSync(file, "");

    const args = ["--conditions=@naru/source", ...argsOf(file)];
    const listener = new RunningProcess(process.execPath, args, { limitMs: WAIT_MS });
    try {
      await until("processed records", WAIT_MS, async () =>
        (await isEnough(new Set([...this.applied, ...lines()]))) ? true : undefined,
      );
    } finally {
      listener.signal("SIGKILL");
      await listener.exited;
    }
    this.audit(lines());
  }

  /** A process may resume a key at an earlier version, but never skips or repeats one. */
  audit(lines: readonly string[]): void {
    const latest = new Map<string, number>();

    for (const line of lines) {
      const [key, field] = line.split(" ") as [string, string];
      const version = Number(field);
      assert.ok(version === 1 || this.applied.has(`${key} ${version - 1}`), `${line} is early`);
      assert.equal(version - 1, latest.get(key) ?? version - 1, `${line} is out of order`);

      latest.set(key, version);
      this.applied.add(line);
    }
    this.#lineCount += lines.length;
  }
}
