import { writeSync } from "node:fs";
import { isMainThread, parentPort, Worker } from "node:worker_threads";

/** A seed takes a few seconds of CPU time. Using CPU time avoids false alarms on a busy machine. */
const CPU_SECONDS_MAX = 120;
const POLL_MS = 5_000;

/**
 * Starts a thread that kills the process if a seed is stuck in a busy loop. Call the returned
 * function at the start of each seed, with the command that reproduces it.
 */
export function startWatchdog(): (command: string) => void {
  const worker = new Worker(new URL(import.meta.url));
  worker.unref();
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- A thread has no origin.
  return (command) => worker.postMessage(command);
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

function watch(): void {
  let seed = { command: "", startCpuSeconds: cpuSeconds() };
  parentPort!.on(
    "message",
    (command: string) => (seed = { command, startCpuSeconds: cpuSeconds() }),
  );
  setInterval(() => {
    if (cpuSeconds() - seed.startCpuSeconds < CPU_SECONDS_MAX) return;
    // `console.log` in a worker depends on the main thread, which is stuck.
    writeSync(1, `${seed.command}\n  hang: no end after ${CPU_SECONDS_MAX} s of processor time\n`);
    process.kill(process.pid, "SIGKILL");
  }, POLL_MS);
}

if (!isMainThread) watch();
