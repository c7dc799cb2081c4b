import { keyLayoutOf, KeyMigration } from "../state/key-layout.ts";
import type { Store } from "../state/store.ts";
import { PENDING_BYTES_MAX, type InstanceParts } from "./instance-parts.ts";

/**
 * Adapts the stored rows to the store's current settings. Must run before the store is used. Throws
 * STORE_KIND_CHANGED for the rows of another kind of store.
 */
export async function migrateStore(
  { timeSlicer, kafka, host }: InstanceParts,
  store: Store,
  signal: AbortSignal,
): Promise<void> {
  const { spec, storage, partition } = store.options;
  store.checkKind();
  const layout = keyLayoutOf(spec);
  if (layout === undefined) return;

  const migration = new KeyMigration(storage, layout);
  while (!migration.isDone) {
    signal.throwIfAborted();
    await timeSlicer.run(migration.migrateBatch(PENDING_BYTES_MAX));
    await storage.afterCommit?.(kafka.runtime.workers);
  }

  store.logged.layout = layout.name;
  if (migration.movedCount > 0) {
    host.logger.info(
      `streams: migrated ${migration.movedCount} rows of store ${spec.name}, partition ` +
        `${partition}, to its new window settings.`,
    );
  }
}
