import { directoryIds } from "../../controller/directories.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { DataFolderError } from "../data-directory/data-directory-error.ts";

const reservedDirectoryIds: readonly string[] = Object.values(directoryIds);

/**
 * Throws if the directory was one of several `log.dirs`, because the partitions in the other
 * directories would never get a leader.
 */
export function checkOnlyDirectory(
  image: MetadataImage,
  node: { readonly path: string; readonly id: number; readonly directoryId: string },
): void {
  for (const topic of image.topics.all()) {
    for (const [number, partition] of topic.partitions) {
      const index = partition.replicas.indexOf(node.id);
      const directory = partition.directories[index];
      if (directory === undefined || reservedDirectoryIds.includes(directory)) continue;
      if (directory === node.directoryId) continue;

      throw new DataFolderError(
        "WRONG_OWNER",
        `${node.path}: partition ${topic.name}-${number} of node ${node.id} is assigned to ` +
          `directory ${directory}, but this directory is ${node.directoryId}. It is one of ` +
          "several log.dirs of an Apache Kafka broker, and Naru does not support multiple log " +
          "directories yet.",
      );
    }
  }
}
