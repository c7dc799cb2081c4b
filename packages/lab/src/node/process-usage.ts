import * as fs from "node:fs";

/** Linux reports CPU time in hundredths of a second (USER_HZ). */
const TICKS_PER_SECOND = 100;
const USER_TIME_INDEX = 11;

/** Returns the user and system CPU time of a process, or undefined without /proc. */
export function cpuSecondsOf(pid: number): number | undefined {
  const stat = readProcFile(pid, "stat");
  if (stat === undefined) return undefined;
  // The command name, in parentheses, may contain spaces.
  const [user, system] = stat
    .slice(stat.lastIndexOf(")") + 2)
    .split(" ")
    .slice(USER_TIME_INDEX);
  return (Number(user) + Number(system)) / TICKS_PER_SECOND;
}

/** Returns the PSS of a process, in which pages that ZGC maps three times count only once. */
export function memoryBytesOf(pid: number): number | undefined {
  const kilobytes = /^Pss:\s+(\d+) kB/m.exec(readProcFile(pid, "smaps_rollup") ?? "")?.[1];
  return kilobytes === undefined ? undefined : Number(kilobytes) * 1_024;
}

function readProcFile(pid: number, name: string): string | undefined {
  try {
    return fs.readFileSync(`/proc/${pid}/${name}`, "utf8");
  } catch {
    return undefined;
  }
}
