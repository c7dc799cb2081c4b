import type { Disk } from "@naru/runtime";
import { replaceFile } from "../src/log/checkpoint-file.ts";
import { parentOf } from "../src/log/file-names.ts";

export type Backup = { path: string; content: Uint8Array }[];

export function backUp(disk: Disk, directory: string): Backup {
  return disk.list(directory).flatMap(({ name, kind, bytes }) => {
    const path = `${directory}/${name}`;
    return kind === "folder" ? backUp(disk, path) : { path, content: disk.readWhole(path, bytes) };
  });
}

export async function extract(disk: Disk, backup: Backup): Promise<void> {
  for (const { path, content } of backup) {
    disk.makeFolder(parentOf(path));
    await replaceFile(disk, path, content);
  }
}
