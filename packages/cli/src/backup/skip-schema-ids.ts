import { appendToTopics, type MetadataImage } from "@naru/broker/tools";
import { messageOf, type Runtime } from "@naru/runtime";
import { highestIdIn, idFloorRecords, restoredIdFloor } from "@naru/schema-registry/tools";
import { SCHEMAS_TOPIC } from "../schema-registry/schema-options.ts";

/** Identifies a schemas topic that has another name. */
const KEY_PREFIX = '{"keytype":"';

/** Reserves the schema IDs that may have been issued after a backup. Returns any warnings. */
export async function skipSchemaIds(
  runtime: Runtime,
  path: string,
  image: MetadataImage,
  backupMs: number,
): Promise<string[]> {
  const failures = await appendToTopics(runtime, path, image, {
    isSelected: (topic, firstKey) =>
      topic === SCHEMAS_TOPIC || textOf(firstKey).startsWith(KEY_PREFIX),

    async recordsAfter(existing) {
      let maxId = 0;
      for await (const { value } of existing) maxId = Math.max(maxId, highestIdIn(textOf(value)));

      const floor = restoredIdFloor({ maxId, backupMs, nowMs: runtime.clock.nowMs() });
      return idFloorRecords(floor).map(({ key, value }) => ({
        key: Buffer.from(key),
        value: value === null ? null : Buffer.from(value),
      }));
    },
  });

  return Array.from(
    failures,
    ([topic, error]) =>
      `Warning: the registry may reuse schema IDs, because the restore could not write to ${topic}. ` +
      `${messageOf(error)} Restart every client that caches schemas.`,
  );
}

function textOf(bytes: Uint8Array | null | undefined): string {
  return Buffer.from(bytes ?? []).toString();
}
