import * as fs from "node:fs";

/** Describes the process that has a lock file open, as in "process 4711 (java)". Linux only. */
export function findOpener(descriptor: number): string | undefined {
  const file = fs.fstatSync(descriptor, { bigint: true });
  const pids = listDirectory("/proc").filter((name) => /^\d+$/.test(name));
  for (const pid of pids) {
    if (pid !== String(process.pid) && hasOpen(pid, file)) return describeProcess(pid);
  }
  // The caller has the file open once, so a second descriptor means that this process holds it.
  return hasOpenTwice(file) ? `this process (${process.pid})` : undefined;
}

/**
 * Finds the process that holds a POSIX record lock on the file, as Apache Kafka does. A line of
 * /proc/locks looks like this:
 *
 *   2: POSIX  ADVISORY  WRITE 5494 fe:00:9978076 0 EOF
 */
export function findJavaHolder(descriptor: number): string | undefined {
  const file = fs.fstatSync(descriptor, { bigint: true });
  for (const line of readText("/proc/locks").split("\n")) {
    const [, kind, , , pid, fileId] = line.trim().split(/\s+/);
    if (kind !== "POSIX" || pid === undefined || fileId === undefined) continue;
    const [major, minor, inode] = fileId.split(":");
    if (inode !== String(file.ino)) continue;
    // On overlayfs and btrfs, this device differs from stat's, so also check open descriptors.
    const isSameDevice = `${major}:${minor}` === deviceName(file.dev);
    if (isSameDevice || hasOpen(pid, file)) return describeProcess(pid);
  }
  return undefined;
}

/** Formats a glibc device number as major:minor, as in /proc/locks. */
function deviceName(device: bigint): string {
  const major = ((device >> 8n) & 0xfffn) | ((device >> 32n) & 0xfffff000n);
  const minor = (device & 0xffn) | ((device >> 12n) & 0xffffff00n);
  return `${hex(major)}:${hex(minor)}`;
}

function hex(number: bigint): string {
  return number.toString(16).padStart(2, "0");
}

function describeProcess(pid: string): string {
  const command = readText(`/proc/${pid}/comm`).trim();
  return command === "" ? `process ${pid}` : `process ${pid} (${command})`;
}

function hasOpen(pid: string, file: fs.BigIntStats): boolean {
  return countOpen(pid, file) > 0;
}

function hasOpenTwice(file: fs.BigIntStats): boolean {
  return countOpen("self", file) > 1;
}

function countOpen(pid: string, file: fs.BigIntStats): number {
  const directory = `/proc/${pid}/fd`;
  let count = 0;
  for (const name of listDirectory(directory)) {
    try {
      const open = fs.statSync(`${directory}/${name}`, { bigint: true });
      if (open.ino === file.ino && open.dev === file.dev) count += 1;
    } catch {
      // The descriptor was closed after it was listed.
    }
  }
  return count;
}

/** Lists a /proc directory. Returns nothing if access is denied or the process has exited. */
function listDirectory(directory: string): string[] {
  try {
    return fs.readdirSync(directory);
  } catch {
    return [];
  }
}

function readText(file: string): string {
  try {
    return fs.readFileSync(file, "utf8");
  } catch {
    return "";
  }
}
