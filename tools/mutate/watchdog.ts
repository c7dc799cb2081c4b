import { Worker } from "node:worker_threads";

/** CPU time of this process. Unlike elapsed time, it does not depend on the machine's load. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/** Stops this process at a CPU deadline. It runs on a thread, so an endless loop cannot block it. */
export class Watchdog {
  readonly #deadlineMs = new Int32Array(new SharedArrayBuffer(4));

  /** `message` is written to file descriptor 3 before the process is killed. */
  constructor(limitMs: number, message: string) {
    this.allow(limitMs);
    const code = `
      const { deadlineMs, message } = require("node:worker_threads").workerData;
      setInterval(() => {
        if ((${cpuMs})() < Atomics.load(deadlineMs, 0)) return;
        require("node:fs").writeSync(3, message);
        process.kill(process.pid, "SIGKILL");
      }, 100);`;
    const workerData = { deadlineMs: this.#deadlineMs, message };
    new Worker(code, { eval: true, execArgv: [], workerData }).unref();
  }

  /** Moves the deadline to `limitMs` from now. */
  allow(limitMs: number): void {
    Atomics.store(this.#deadlineMs, 0, cpuMs() + limitMs);
  }
}
