import { spawn, type ChildProcess } from "node:child_process";

/** Maximum number of trailing standard error characters kept for error messages. */
const OUTPUT_CHARS_MAX = 2_048;

/**
 * Runs `naru` in a child process. The child has its own process group, so that Ctrl-C reaches only
 * the parent. It stops when its IPC channel closes, so it never outlives the parent.
 */
export class NaruProcess {
  readonly child: ChildProcess;
  /** Resolves to true when the process prints its banner, or to false if it exits first. */
  readonly hasStarted: Promise<boolean>;
  isRunning = true;
  /** The most recent standard error output. */
  outputTail = "";
  readonly #exited: Promise<unknown>;

  constructor(args: readonly string[], { execArgv = process.execArgv, env = process.env } = {}) {
    const child = spawn(process.execPath, [...execArgv, process.argv[1]!, ...args], {
      env,
      stdio: ["ignore", "pipe", "pipe", "ipc"],
      detached: true,
      windowsHide: true,
    });
    this.child = child;
    this.#exited = new Promise((resolve) => child.once("exit", resolve).once("error", resolve));

    this.hasStarted = new Promise((resolve) => {
      const onEnd = (): void => {
        this.isRunning = false;
        resolve(false);
      };
      child.once("close", onEnd).once("error", onEnd);
      child.stdout?.on("data", () => resolve(true));
    });
    child.stderr?.setEncoding("utf8").on("data", (text: string) => {
      this.outputTail = (this.outputTail + text).slice(-OUTPUT_CHARS_MAX);
    });
  }

  get pid(): number | undefined {
    return this.child.pid;
  }

  /** Requests a clean shutdown, and resolves when the process has exited. */
  async stop(): Promise<void> {
    // On Windows every signal kills at once, so a clean stop is requested by closing the channel.
    if (process.platform === "win32" && this.child.connected) this.child.disconnect();
    else this.child.kill("SIGTERM");
    await this.#exited;
  }

  async kill(): Promise<void> {
    this.child.kill("SIGKILL");
    await this.#exited;
  }
}
