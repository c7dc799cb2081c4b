import { spawn, type ChildProcess } from "node:child_process";
import type { Writable } from "node:stream";
import { setTimeout } from "node:timers/promises";

/** Maximum number of trailing output characters kept for error messages. */
const OUTPUT_CHARS_MAX = 16_384;
const STOP_GRACE_MS = 30_000;
const KILL_WAIT_MS = 5_000;
/**
 * A shell wrapper that ties the command's lifetime to this process. A background subshell waits for
 * a line on descriptor 3. If this process exits without writing one, even after kill -9, the
 * subshell kills the command.
 */
const KILL_WITH_PARENT_SCRIPT = '(read _ <&3 || kill -9 $$) >/dev/null 2>&1 & exec "$@" 3<&-';

/** A Java child process that exits with this process. It does not receive Ctrl-C directly. */
export class JavaProcess {
  /** Resolves to the exit code, or to the signal or error that ended it. */
  readonly exited: Promise<number | string>;
  isRunning = true;
  readonly #child: ChildProcess;
  #output = "";

  constructor(java: string, args: readonly string[], env = process.env) {
    // On Windows, child processes already exit with their parent.
    const child =
      process.platform === "win32"
        ? spawn(java, args, { env, stdio: ["ignore", "pipe", "pipe"] })
        : spawn("/bin/sh", ["-c", KILL_WITH_PARENT_SCRIPT, "sh", java, ...args], {
            stdio: ["ignore", "pipe", "pipe", "pipe"],
            detached: true,
            env,
          });
    this.#child = child;
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding("utf8").on("data", (text: string) => {
        this.#output = (this.#output + text).slice(-OUTPUT_CHARS_MAX);
      });
    }

    const watcher = (child.stdio[3] as Writable | undefined)?.on("error", () => {});
    child.once("exit", () => watcher?.end("\n"));

    this.exited = new Promise<number | string>((resolve) => {
      child.once("error", (error) => resolve(error.message));
      child.once("close", (code, signal) => resolve(code ?? String(signal)));
    }).finally(() => {
      this.isRunning = false;
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** The last lines of output, without stack frames. */
  get outputTail(): string {
    const lines = this.#output.split("\n").filter((line) => /^\S/.test(line));
    return [...new Set(lines)].slice(-5).join("\n");
  }

  /** Resolves to a message about the exit, once the process has exited. */
  async describeExit(name: string, logFile: string): Promise<string> {
    const status = await this.exited;
    const exitStatus = typeof status === "number" ? `exit code ${status}` : status;
    // A killed process printed no cause, and its earlier errors would read like one.
    const cause = status === "SIGKILL" ? "" : this.outputTail;
    return `${name} exited (${exitStatus}). See its log at ${logFile}.\n${cause}`.trimEnd();
  }

  /** Like `exited`, but kills the process and rejects if it runs for longer than `timeoutMs`. */
  async waitForExit(timeoutMs: number, name: string): Promise<number | string> {
    if (await this.#exitsWithin(timeoutMs)) return this.exited;

    await this.kill();
    throw new Error(
      `${name} did not finish within ${timeoutMs / 1_000} s.\n${this.outputTail}`.trimEnd(),
    );
  }

  /** Requests a clean shutdown with SIGTERM, and kills the process after `graceMs`. */
  async stop(graceMs: number = STOP_GRACE_MS): Promise<void> {
    this.#child.kill("SIGTERM");
    if (!(await this.#exitsWithin(graceMs))) await this.kill();
  }

  /** Sends SIGKILL. A process that is blocked on a disk may outlive the call, but not `exited`. */
  async kill(): Promise<void> {
    this.#child.kill("SIGKILL");
    if (await this.#exitsWithin(KILL_WAIT_MS)) return;

    // Neither the child nor a process that inherited its pipes may keep this process alive.
    for (const stream of this.#child.stdio) stream?.destroy();
    this.#child.unref();
  }

  #exitsWithin(timeoutMs: number): Promise<boolean> {
    return Promise.race([
      this.exited.then(() => true),
      setTimeout(timeoutMs, false, { ref: false }),
    ]);
  }
}
