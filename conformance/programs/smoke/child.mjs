import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout } from "node:timers/promises";

export const isDeno = "Deno" in globalThis;
const POLL_MS = 25;

/** A script that runs in a child process, on the same runtime as this one. */
export class Child {
  stdout = "";
  output = "";
  #process;
  #closed;

  constructor(args, { cwd, input = "" }) {
    const flags = isDeno ? ["run", "--allow-all"] : [];
    const env = { ...process.env, XDG_STATE_HOME: cwd };
    this.#process = spawn(process.execPath, [...flags, ...args], { cwd, env });
    this.#closed = once(this.#process, "close");

    const { stdin, stdout, stderr } = this.#process;
    for (const stream of [stdout, stderr]) {
      stream.setEncoding("utf8").on("data", (text) => (this.output += text));
    }
    stdout.on("data", (text) => (this.stdout += text));
    stdin.end(input || undefined);
  }

  /** Waits for the exit, checks its code, and returns the standard output. */
  async exits(expectedCode = 0) {
    const [code] = await this.#closed;
    assert.equal(code, expectedCode, this.output);
    return this.stdout;
  }

  /** Waits until the output matches the pattern, and returns the match. */
  async prints(pattern) {
    await until(() => {
      assert.equal(this.#process.exitCode ?? this.#process.signalCode, null, this.output);
      return pattern.test(this.output);
    });
    return pattern.exec(this.output);
  }

  /** Sends SIGTERM, and expects a clean exit. Windows can only kill another process. */
  async stop() {
    if (process.platform === "win32") return this.close();

    // After `child.kill`, Deno reports the signal instead of the exit code.
    process.kill(this.#process.pid, "SIGTERM");
    await this.exits();
  }

  /** Kills the process, if it is still running. */
  async close() {
    this.#process.kill("SIGKILL");
    await this.#closed;
  }
}

/** Polls until the condition is true. The time limit of the running check ends the wait. */
export async function until(condition) {
  while (!(await condition())) await setTimeout(POLL_MS);
}
