import * as fs from "node:fs";
import * as path from "node:path";

/** Copies a directory as `kubectl cp` does. Further hard links to a file become empty files. */
export function copyLikeKubectl({ from, to }: { from: string; to: string }): void {
  fs.cpSync(from, to, { recursive: true });

  const inodes = new Set<bigint>();
  for (const name of fs.readdirSync(from, { recursive: true, encoding: "utf8" })) {
    const { ino } = fs.statSync(path.join(from, name), { bigint: true });
    if (inodes.has(ino)) fs.truncateSync(path.join(to, name));
    inodes.add(ino);
  }
}
