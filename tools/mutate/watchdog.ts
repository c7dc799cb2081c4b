import { Worker } from "node:worker_threads";

const POLL_MS = 500;
/** A process that uses less CPU time than this in `IDLE_POLLS` polls is deadlocked. */
const IDLE_CPU_MS = 50;
const IDLE_POLLS = 20;

/** CPU time of this process. Unlike elapsed time, it does not depend on the machine's load. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/**
 * Kills this process at a CPU deadline, or when it is deadlocked. It runs on its own thread, so an
 * endless loop cannot block it.
 */
export class Watchdog {
  readonly #deadlineMs = new Int32Array(new SharedArrayBuffer(4));

  /** `message` is written to file descriptor 3 before the process is killed. */
  constructor(limitMs: number, message: string) {
    this.resetDeadline(limitMs);
    const code = `
      const { deadlineMs, message } = require("node:worker_threads").workerData;
      const samples = [];
      setInterval(() => {
        const nowMs = (${cpuMs.toString()})();
        samples.push(nowMs);
        const isIdle = samples.length > ${IDLE_POLLS} && nowMs - samples.shift() < ${IDLE_CPU_MS};
        if (!isIdle && nowMs < Atomics.load(deadlineMs, 0)) return;
        require("node:fs").writeSync(3, message);
        process.kill(process.pid, "SIGKILL");
      }, ${POLL_MS});`;
    const workerData = { deadlineMs: this.#deadlineMs, message };
    new Worker(code, { eval: true, execArgv: [], workerData }).unref();
  }

  /** Moves the deadline to `limitMs` from now. */
  resetDeadline(limitMs: number): void {
    Atomics.store(this.#deadlineMs, 0, cpuMs() + limitMs);
  }
}
