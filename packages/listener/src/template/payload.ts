import type { Payload } from "@naru/client";
import { corruptionError, corruptionIn, stringifyJson } from "@naru/client/parts";
import { messageOf } from "@naru/runtime";

const LOSSY_OPTION = "the option lossyJson: true";

/** The option of a template or a replying listener that affects serialization. */
export interface PayloadOptions {
  readonly lossyJson?: boolean | undefined;
}

/**
 * Serializes a value for a topic without serdes. Strings and bytes are unchanged, null is a
 * tombstone, and other values become JSON. Throws if JSON cannot represent the value.
 */
export function payloadOf(topic: string, value: unknown, options?: PayloadOptions): Payload | null {
  if (value === null || typeof value === "string" || isBytes(value)) return value;
  const text = stringify(topic, value);
  if (options?.lossyJson === true) return text;

  // NaN and an invalid Date serialize to null. A Map or an unawaited promise serializes to {}.
  const isLossy = text === "null" || (text === "{}" && kindOf(value) !== "Object");
  const corruption = isLossy ? describe(value) : corruptionIn(value, "value");
  if (corruption === undefined) return text;
  throw corruptionError(topic, corruption, LOSSY_OPTION);
}

function stringify(topic: string, value: unknown): string {
  let reason = "";
  try {
    const text: string | undefined = stringifyJson(value);
    if (text !== undefined) return text;
  } catch (error) {
    // Keep only the first line. The others trace the path of a circular reference.
    reason = ` ${messageOf(error).split("\n", 1)[0]}.`;
  }
  throw new TypeError(
    `topic ${topic}: ${describe(value)}, which cannot be serialized as JSON.${reason} ` +
      "Expected a string, bytes, null for a tombstone, or JSON-serializable data.",
  );
}

function describe(value: unknown): string {
  return `the value is ${typeof value === "number" ? value : `of type ${kindOf(value)}`}`;
}

function kindOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice("[object ".length, -1);
}

function isBytes(value: unknown): value is Uint8Array {
  // Not instanceof: the value may come from another realm, as in Jest.
  return ArrayBuffer.isView(value) && (value as Uint8Array).BYTES_PER_ELEMENT === 1;
}
