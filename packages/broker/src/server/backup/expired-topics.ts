import { batchMaxTimestamp } from "@naru/protocol";
import type { Disk, Runtime } from "@naru/runtime";
import { segmentsIn } from "../../log/segment-files.ts";
import { walkHeaders } from "../../log/segment-scan.ts";
import { withFile } from "../../log/with-file.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { isInternalTopic } from "../../metadata/internal-topics.ts";
import { ClusterConfigs } from "../cluster-configs.ts";
import { readMetaProperties } from "../data-directory/meta-properties.ts";

/**
 * Returns the topics of a stopped broker that have a segment beyond their retention time. The
 * directory does not store the broker's static settings, so their defaults are assumed.
 */
export async function expiredTopics(
  { disk, clock }: Runtime,
  path: string,
  image: MetadataImage,
): Promise<string[]> {
  const { nodeId } = readMetaProperties(disk, path);
  const configs = new ClusterConfigs({ staticConfig: new Map(), nodeId, image });

  const expired = new Set<string>();
  for (const { name, partitions } of image.topics.all()) {
    const { cleanupPolicy, retentionMs } = configs.topic(name);
    if (isInternalTopic(name) || !cleanupPolicy.includes("delete") || retentionMs < 0) continue;

    for (const [index] of partitions) {
      if (await startsBefore(disk, `${path}/${name}-${index}`, clock.nowMs() - retentionMs))
        expired.add(name);
    }
  }
  return [...expired].toSorted();
}

/** Returns whether a log's oldest segment and all its records are older than `timeMs`. */
async function startsBefore(disk: Disk, directory: string, timeMs: number): Promise<boolean> {
  if (disk.stat(directory) === undefined) return false;
  const oldest = segmentsIn(disk, directory).find(({ bytes }) => bytes > 0);
  if (oldest === undefined || oldest.modifiedMs >= timeMs) return false;

  let largestMs = -1;
  await withFile(disk, oldest.path, (file) =>
    walkHeaders(file, { from: 0, to: file.bytes }, (bytes, position) => {
      largestMs = Math.max(largestMs, batchMaxTimestamp(bytes, position));
      return largestMs >= timeMs;
    }),
  );
  return largestMs < timeMs;
}
