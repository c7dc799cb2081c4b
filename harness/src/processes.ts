import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";

/** The exit code or signal of a process. */
export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** The exit status and output of a finished process. */
export interface ProcessResult extends Exit {
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunOptions {
  readonly input?: string | Uint8Array;
  readonly limitMs?: number;
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd?: string;
  /** Sends every signal except SIGKILL by name, through an IPC channel. */
  readonly signalsAsMessages?: boolean;
  /** Called with each line of output as it arrives. */
  readonly onLine?: (line: string, stream: "stdout" | "stderr") => void;
}

/** Default time limit of a command that runs to completion. */
export const RUN_LIMIT_MS = 60_000;
/** Maximum bytes of output that are kept per stream. */
const OUTPUT_BYTES_MAX = 64 * 1024 * 1024;

const runningProcesses = new Set<RunningProcess>();

/** A running child process. It is killed with SIGKILL when `limitMs` elapses. */
export class RunningProcess {
  readonly exited: Promise<Exit>;
  readonly #child: ChildProcess;
  readonly #out: Buffer[] = [];
  readonly #err: Buffer[] = [];
  #exit: Exit | undefined;

  constructor(command: string, args: readonly string[], options: RunOptions = {}) {
    const child = spawn(command, args, {
      cwd: options.cwd,
      env: { ...process.env, ...options.env },
      stdio: options.signalsAsMessages ? ["pipe", "pipe", "pipe", "ipc"] : "pipe",
    });
    this.#child = child;
    captureOutput(child, "stdout", this.#out);
    captureOutput(child, "stderr", this.#err);
    if (options.onLine !== undefined) {
      readLines(child, "stdout", options.onLine);
      readLines(child, "stderr", options.onLine);
    }
    // Ignores EPIPE, because a process may exit without reading its input.
    child.stdin?.on("error", () => undefined);
    const { promise, resolve } = Promise.withResolvers<Exit>();
    const timer =
      options.limitMs === undefined
        ? undefined
        : setTimeout(() => this.signal("SIGKILL"), options.limitMs);
    child.on("error", (error) => {
      this.#err.push(Buffer.from(error.message));
      this.#settle({ code: 127, signal: null }, timer, resolve);
    });
    child.on("close", (code, signal) => this.#settle({ code, signal }, timer, resolve));
    this.exited = promise;
    runningProcesses.add(this);
  }

  get pid(): number {
    return this.#child.pid ?? -1;
  }

  get isRunning(): boolean {
    return this.#exit === undefined;
  }

  get stdout(): string {
    return Buffer.concat(this.#out).toString("utf8");
  }

  get stderr(): string {
    return Buffer.concat(this.#err).toString("utf8");
  }

  /** Standard output followed by standard error, for failure messages. */
  get output(): string {
    return `${this.stdout}${this.stderr}`;
  }

  /** Waits for line `index` of standard output. Throws if the process exits first. */
  async line(index: number): Promise<string> {
    for (;;) {
      const lines = this.stdout.split("\n");
      if (lines.length > index + 1) return lines[index]!;
      if (!this.isRunning) throw new Error(`the process ended.\n${lastLines(this.output)}`);
      await Promise.race([once(this.#child.stdout!, "data"), this.exited]);
    }
  }

  write(text: string | Uint8Array): void {
    this.#child.stdin?.write(text);
  }

  endInput(): void {
    this.#child.stdin?.end();
  }

  signal(signal: NodeJS.Signals): void {
    if (this.#child.connected && signal !== "SIGKILL") this.#child.send(signal);
    else if (this.isRunning) this.#child.kill(signal);
  }

  /** Writes the last input, and waits for the exit. */
  async finish(input?: string | Uint8Array): Promise<ProcessResult> {
    if (input !== undefined) this.write(input);
    this.endInput();
    return { ...(await this.exited), stdout: this.stdout, stderr: this.stderr };
  }

  #settle(exit: Exit, timer: NodeJS.Timeout | undefined, resolve: (exit: Exit) => void): void {
    this.#exit ??= exit;
    clearTimeout(timer);
    runningProcesses.delete(this);
    resolve(this.#exit);
  }
}

function captureOutput(child: ChildProcess, name: "stdout" | "stderr", chunks: Buffer[]): void {
  let bytes = 0;
  child[name]?.on("data", (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes <= OUTPUT_BYTES_MAX) chunks.push(chunk);
  });
}

function readLines(
  child: ChildProcess,
  name: "stdout" | "stderr",
  onLine: NonNullable<RunOptions["onLine"]>,
): void {
  let rest = "";
  child[name]?.on("data", (chunk: Buffer) => {
    const lines = `${rest}${chunk.toString("latin1")}`.split("\n");
    rest = lines.pop()!;
    for (const line of lines) onLine(line, name);
  });
}

/** Runs a command to completion, or kills it at the timeout. Never throws. */
export async function run(
  command: string,
  args: readonly string[],
  options: RunOptions = {},
): Promise<ProcessResult> {
  const running = new RunningProcess(command, args, { limitMs: RUN_LIMIT_MS, ...options });
  return running.finish(options.input);
}

/** Runs a command and returns its standard output. Throws if the command fails. */
export async function output(
  command: string,
  args: readonly string[],
  options: RunOptions = {},
): Promise<string> {
  const finished = await run(command, args, options);
  if (finished.code !== 0) throw new Error(describeFailure(command, args, finished));
  return finished.stdout;
}

/** Formats a failed command with its exit status and last lines of output. */
export function describeFailure(
  command: string,
  args: readonly string[],
  finished: ProcessResult,
): string {
  const exitStatus = finished.signal === null ? `exit code ${finished.code}` : finished.signal;
  return `${command} ${args.join(" ")}: ${exitStatus}, expected 0.\n${lastLines(finished.stdout)}${lastLines(finished.stderr)}`;
}

const LINES_SHOWN = 25;

/** Returns the last lines of a text. */
export function lastLines(text: string, count: number = LINES_SHOWN): string {
  const lines = text.trimEnd().split("\n");
  return lines.length === 1 && lines[0] === "" ? "" : `${lines.slice(-count).join("\n")}\n`;
}

/** Kills all child processes of this run that are still running. */
export function killAllProcesses(): void {
  for (const running of runningProcesses) running.signal("SIGKILL");
}

/** Returns whether a command is on the PATH. */
export async function hasCommand(name: string): Promise<boolean> {
  return (await run("sh", ["-c", `command -v ${name}`])).code === 0;
}

/** Returns the resident set size of a process in bytes (Linux only). */
export async function residentBytes(pid: number): Promise<number> {
  const status = await output("cat", [`/proc/${pid}/status`]);
  const kilobytes = /VmRSS:\s+(\d+) kB/.exec(status)?.[1];
  if (kilobytes === undefined) throw new Error(`process ${pid}: its status says no VmRSS.`);
  return Number(kilobytes) * 1024;
}
