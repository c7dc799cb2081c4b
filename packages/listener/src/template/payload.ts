import type { Payload } from "@naru/client";
import { corruptionError, corruptionIn } from "@naru/client/parts";
import { messageOf } from "@naru/runtime";

/**
 * Serializes a value for a topic without serdes. Strings and bytes are unchanged, null is a
 * tombstone, and other values become JSON. Throws if JSON cannot represent the value.
 */
export function payloadOf(topic: string, value: unknown): Payload | null {
  if (value === null || typeof value === "string" || isBytes(value)) return value;
  let text: string | undefined;
  let reason = "";
  try {
    text = JSON.stringify(value);
  } catch (error) {
    // Keep only the first line. The others trace the path of a circular reference.
    reason = ` ${messageOf(error).split("\n", 1)[0]}.`;
  }
  const kind = Object.prototype.toString.call(value).slice("[object ".length, -1);
  // NaN and an invalid Date serialize to null. A Map or an unawaited promise serializes to {}.
  const isLost = text === undefined || text === "null" || (text === "{}" && kind !== "Object");
  if (!isLost) {
    const corruption = corruptionIn(value, "value");
    if (corruption === undefined) return text!;
    throw corruptionError(topic, corruption);
  }
  const found = typeof value === "number" ? String(value) : `of type ${kind}`;
  throw new TypeError(
    `topic ${topic}: the value is ${found}, which cannot be serialized as JSON.${reason} ` +
      "Expected a string, bytes, null for a tombstone, or JSON-serializable data.",
  );
}

function isBytes(value: unknown): value is Uint8Array {
  // Not instanceof: the value may come from another realm, as in Jest.
  return ArrayBuffer.isView(value) && (value as Uint8Array).BYTES_PER_ELEMENT === 1;
}
