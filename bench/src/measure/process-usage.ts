import * as fs from "node:fs";

/** Linux counts processor time in hundredths of a second (USER_HZ). */
const TICKS_PER_SECOND = 100;
const USER_TIME_AT = 11;

/** User and system seconds that a process has used, all its threads together. */
export function cpuSecondsOf(pid: number): number {
  const { user, system } = cpuPartsOf(pid);
  return user + system;
}

export function cpuPartsOf(pid: number): { user: number; system: number } {
  const stat = fs.readFileSync(`/proc/${pid}/stat`, "utf8");
  // The name in brackets may hold spaces.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  const seconds = (at: number): number => Number(fields[at]) / TICKS_PER_SECOND;
  return { user: seconds(USER_TIME_AT), system: seconds(USER_TIME_AT + 1) };
}

/** Memory that a process holds now, and the most it ever held, in MB. */
export function memoryOf(pid: number): { nowMb: number; peakMb: number } {
  const status = fs.readFileSync(`/proc/${pid}/status`, "utf8");
  const megabytes = (name: string): number =>
    Number(new RegExp(`${name}:\\s+(\\d+) kB`).exec(status)?.[1]) / 1024;
  return { nowMb: megabytes("VmRSS"), peakMb: megabytes("VmHWM") };
}

/** Starts counting a process's processor time, to the nanosecond. The function gives seconds. */
export function countCpu(pid: number): () => number {
  const before = threadSeconds(pid);
  // A thread that ends meanwhile is missed. The brokers keep theirs.
  return () =>
    [...threadSeconds(pid)].reduce((sum, [id, now]) => sum + now - (before.get(id) ?? 0), 0);
}

function threadSeconds(pid: number): Map<string, number> {
  const seconds = new Map<string, number>();
  for (const id of fs.readdirSync(`/proc/${pid}/task`)) {
    try {
      const figures = fs.readFileSync(`/proc/${pid}/task/${id}/schedstat`, "utf8");
      seconds.set(id, Number.parseInt(figures, 10) / 1e9);
    } catch {
      // It has just ended.
    }
  }
  return seconds;
}

/** Seconds in which the machine's processors have worked, for processes or for the kernel. */
export function machineCpuSeconds(): number {
  const [line = ""] = fs.readFileSync("/proc/stat", "utf8").split("\n");
  const [user, nice, system, , , irq, softIrq] = line.split(/ +/).slice(1).map(Number);
  return (user! + nice! + system! + irq! + softIrq!) / TICKS_PER_SECOND;
}
