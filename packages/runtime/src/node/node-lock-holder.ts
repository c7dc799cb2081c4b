import * as fs from "node:fs";

/**
 * Describes the process that has a lock file open, as in "process 4711 (java)". Linux only. Does
 * not open the file, because closing it would release a record lock of this process.
 */
export function findOpener(path: string): string | undefined {
  const file = fs.statSync(path, { bigint: true, throwIfNoEntry: false });
  if (file === undefined) return undefined;
  if (hasOpen("self", file)) return `this process (${process.pid})`;

  const pid = listDirectory("/proc").find((name) => /^\d+$/.test(name) && hasOpen(name, file));
  if (pid === undefined) return undefined;

  const command = readText(`/proc/${pid}/comm`).trim();
  return command === "" ? `process ${pid}` : `process ${pid} (${command})`;
}

function hasOpen(pid: string, file: fs.BigIntStats): boolean {
  const directory = `/proc/${pid}/fd`;
  return listDirectory(directory).some((name) => {
    try {
      const open = fs.statSync(`${directory}/${name}`, { bigint: true });
      return open.ino === file.ino && open.dev === file.dev;
    } catch {
      // The descriptor was closed after it was listed.
      return false;
    }
  });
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
