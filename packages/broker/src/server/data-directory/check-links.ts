import type { Disk } from "@naru/runtime";
import { readOffsetCheckpoint } from "../../log/checkpoint-file.ts";
import { checkpointFileNames } from "../offset-checkpoints.ts";
import { DataFolderError } from "./data-directory-error.ts";

/** Throws if the directory of a checkpointed log is a symbolic link without a target. */
export function checkLinks(disk: Disk, path: string): void {
  for (const { name, target } of disk.danglingLinks(path)) {
    const { offsets } = readOffsetCheckpoint(disk, `${path}/${checkpointFileNames.recoveryPoint}`);
    if (!offsets.some(({ topic, partition }) => name === `${topic}-${partition}`)) continue;

    throw new DataFolderError(
      "DAMAGED",
      `${path}/${name} is a symbolic link to ${target}, which does not exist. Mount the volume or ` +
        "correct the link. To start without the records of this replica, remove the link.",
    );
  }
}
