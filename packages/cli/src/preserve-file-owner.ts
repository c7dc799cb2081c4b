import { existsSync, lchownSync, statSync } from "node:fs";
import type { Disk, Runtime } from "@naru/runtime";

/**
 * Returns a runtime whose new files belong to the user that runs the broker of a data directory.
 * That user could not open the files that a command creates under `sudo`.
 */
export function preserveFileOwner(runtime: Runtime, dataDir: string): Runtime {
  const { disk } = runtime;
  // The directory itself may be a mount point that belongs to root.
  const ownedFile = `${dataDir}/meta.properties`;
  if (!isRoot() || disk.outlivesProcess !== true || !existsSync(ownedFile)) return runtime;

  const { uid, gid } = statSync(ownedFile);
  const createWithOwner = <Result>(path: string, create: () => Result): Result => {
    const isNew = !existsSync(path);
    const result = create();
    if (isNew && statSync(path).uid !== uid) lchownSync(path, uid, gid);
    return result;
  };

  const overrides: Pick<Disk, "open" | "lock" | "makeFolder"> = {
    open: (path, options) => createWithOwner(path, () => disk.open(path, options)),
    lock: (path) => createWithOwner(path, () => disk.lock(path)),
    makeFolder: (path) => createWithOwner(path, () => disk.makeFolder(path)),
  };
  return { ...runtime, disk: Object.assign(Object.create(disk) as Disk, overrides) };
}

/** Returns a warning if root is about to run a node in another user's data directory. */
export function ownerWarning(dataDir: string): string | undefined {
  const ownedFile = `${dataDir}/meta.properties`;
  if (!existsSync(ownedFile) || !isRoot()) return undefined;

  const { uid, gid } = statSync(ownedFile);
  if (uid === 0) return undefined;

  return (
    `This node runs as root, but the data in ${dataDir} belongs to user ${uid}. New files will ` +
    `belong to root. Before that user starts the node again, run chown -R ${uid}:${gid} on the ` +
    "data directory and any secure directory."
  );
}

export function isRoot(): boolean {
  try {
    return process.geteuid?.() === 0;
  } catch {
    // Deno needs --allow-sys to read the user id.
    return false;
  }
}
