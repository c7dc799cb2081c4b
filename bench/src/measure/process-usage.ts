import * as fs from "node:fs";

/** Linux reports CPU time in hundredths of a second (USER_HZ). */
const TICKS_PER_SECOND = 100;
const USER_TIME_AT = 11;

/** Returns the user and system CPU seconds of a process, summed over its threads. */
export function cpuSecondsOf(pid: number): number {
  const { user, system } = cpuPartsOf(pid);
  return user + system;
}

export function cpuPartsOf(pid: number): { user: number; system: number } {
  const stat = fs.readFileSync(`/proc/${pid}/stat`, "utf8");
  // The command name in parentheses may contain spaces.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  const seconds = (at: number): number => Number(fields[at]) / TICKS_PER_SECOND;
  return { user: seconds(USER_TIME_AT), system: seconds(USER_TIME_AT + 1) };
}

/** Returns the bytes that a process has written to files and sockets. */
export function writtenBytesOf(pid: number): number {
  return Number(/wchar: (\d+)/.exec(fs.readFileSync(`/proc/${pid}/io`, "utf8"))?.[1]);
}

/** Returns the bytes of file pages that a process has modified, and so queued for the disk. */
export function diskBytesOf(pid: number): number {
  return Number(/^write_bytes: (\d+)/m.exec(fs.readFileSync(`/proc/${pid}/io`, "utf8"))?.[1]);
}

/** Returns the current and peak RSS of a process, in MB. */
export function memoryOf(pid: number): { nowMb: number; peakMb: number } {
  const status = fs.readFileSync(`/proc/${pid}/status`, "utf8");
  const megabytes = (name: string): number =>
    Number(new RegExp(`${name}:\\s+(\\d+) kB`).exec(status)?.[1]) / 1024;
  return { nowMb: megabytes("VmRSS"), peakMb: megabytes("VmHWM") };
}

/** Returns a function that reports a process's CPU seconds since this call, with ns resolution. */
export function countCpu(pid: number): () => number {
  const before = threadSeconds(pid);
  // Threads that exit in between are not counted. Broker threads are long-lived.
  return () =>
    [...threadSeconds(pid)].reduce((sum, [id, now]) => sum + now - (before.get(id) ?? 0), 0);
}

/** Returns the CPU seconds of a JVM's JIT compiler threads, or 0 for another process. */
export function jvmCompilerSecondsOf(pid: number): number {
  const seconds = threadSeconds(pid, /^C[12] CompilerThre/);
  return [...seconds.values()].reduce((sum, each) => sum + each, 0);
}

function threadSeconds(pid: number, name?: RegExp): Map<string, number> {
  const seconds = new Map<string, number>();
  for (const id of fs.readdirSync(`/proc/${pid}/task`)) {
    try {
      if (name?.test(fs.readFileSync(`/proc/${pid}/task/${id}/comm`, "utf8")) === false) continue;
      const figures = fs.readFileSync(`/proc/${pid}/task/${id}/schedstat`, "utf8");
      seconds.set(id, Number.parseInt(figures, 10) / 1e9);
    } catch {
      // The thread has just exited.
    }
  }
  return seconds;
}

/** Returns the CPU seconds used by the whole machine, in user and kernel mode. */
export function machineCpuSeconds(): number {
  const [line = ""] = fs.readFileSync("/proc/stat", "utf8").split("\n");
  const [user, nice, system, , , irq, softIrq] = line.split(/ +/).slice(1).map(Number);
  return (user! + nice! + system! + irq! + softIrq!) / TICKS_PER_SECOND;
}
