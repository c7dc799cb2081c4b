/**
 * Detects state that was written by a store of another kind under the same name. Neither changelogs
 * nor files record the kind, so it is inferred from the key suffix:
 *
 *   window    key  start(8)  sequence(4)     the sequence is 0 unless duplicates are retained
 *   session   key  end(8)    start(8)
 *
 * A key-value store may contain any key, so a windowed key is a mismatch only if the task's
 * committed marks show that the store had windows. That case is not detected after an offset reset.
 */
import { int64At, type Bytes } from "../bytes/bytes.ts";
import { StreamsError } from "../streams-error.ts";
import type { StoreSpec } from "./store-spec.ts";
import type { TaskOffsetMetadata } from "./task-offset-metadata.ts";

/** The name of the mark that only a window or session store has. */
export function maxTimestampKeyOf(store: string): string {
  return `${store} newest`;
}

/** Returns a function that throws STORE_KIND_CHANGED for a key of another kind of store. */
export function keyCheckOf(
  spec: StoreSpec,
  offsetMetadata: TaskOffsetMetadata,
): (key: Bytes) => void {
  const { name, shape } = spec;
  const hadWindows = offsetMetadata.has(maxTimestampKeyOf(name));
  const matchesStoreKind = (key: Bytes): boolean => {
    if (shape.kind === "window")
      return shape.retainDuplicates ? hasTimestampAt(key, 12) : isWindowKey(key);
    if (shape.kind === "session") return isSessionKey(key);
    return shape.kind === "suppress" || !hadWindows || !(isWindowKey(key) || isSessionKey(key));
  };
  return (key) => {
    if (matchesStoreKind(key)) return;
    throw new StreamsError(
      "STORE_KIND_CHANGED",
      `Store ${name} is a ${shape.kind === "keyValue" ? "key-value" : shape.kind} store, but its ` +
        `state was written by another kind of store, as when windowedBy is added or removed. Give ` +
        `the store a new name, or run 'naru streams reset' to start over.`,
    );
  };
}

function isWindowKey(key: Bytes): boolean {
  return hasTimestampAt(key, 12) && key.endsWith("\0\0\0\0");
}

function isSessionKey(key: Bytes): boolean {
  return hasTimestampAt(key, 16) && hasTimestampAt(key, 8);
}

function hasTimestampAt(key: Bytes, bytesFromEnd: number): boolean {
  return (
    key.length >= bytesFromEnd && Number.isSafeInteger(int64At(key, key.length - bytesFromEnd))
  );
}
