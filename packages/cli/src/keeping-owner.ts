import { existsSync, lchownSync, statSync } from "node:fs";
import type { Disk, Runtime } from "@naru/runtime";

/**
 * Returns a runtime whose new files belong to the user that runs the broker of a data directory.
 * That user could not open the files that a command creates under `sudo`.
 */
export function keepingOwner(runtime: Runtime, dataDir: string): Runtime {
  const { disk } = runtime;
  // The directory itself may be a mount point that belongs to root.
  const ownedFile = `${dataDir}/meta.properties`;
  const isRoot = process.geteuid?.() === 0;
  if (!isRoot || disk.outlivesProcess !== true || !existsSync(ownedFile)) return runtime;

  const { uid, gid } = statSync(ownedFile);
  const creating = <Result>(path: string, create: () => Result): Result => {
    const isNew = !existsSync(path);
    const result = create();
    if (isNew && statSync(path).uid !== uid) lchownSync(path, uid, gid);
    return result;
  };

  const overrides: Pick<Disk, "open" | "lock" | "makeFolder"> = {
    open: (path, options) => creating(path, () => disk.open(path, options)),
    lock: (path) => creating(path, () => disk.lock(path)),
    makeFolder: (path) => creating(path, () => disk.makeFolder(path)),
  };
  return { ...runtime, disk: Object.assign(Object.create(disk) as Disk, overrides) };
}
