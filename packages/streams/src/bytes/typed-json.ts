/**
 * The default format of values in stores and repartition topics. Plain data is plain JSON, as Java
 * reads it. A value that contains a type which JSON lacks starts with a space, and has a tag in
 * place of each such part:
 *
 *   ␣{"last":{"$type":"Date","value":0},"tags":{"$type":"Set","value":["a"]}}
 *
 * `JSON.stringify` never writes a leading space, so untagged data is never read as tags. In tagged
 * data, an object that has a `$type` of its own is written as the tag "Object".
 *
 * Instances of other classes are written as JSON writes them, and lose their prototypes. An object
 * whose contents JSON cannot see, such as an Error, is rejected.
 */
import type { Serde, SerdeContext } from "@naru/client";
import {
  corruptionError,
  corruptionIn,
  isPlainData,
  isPlainObject,
  parseStored,
} from "@naru/client/parts";

const TAGGED_PREFIX = " ";

interface Tag {
  readonly $type: keyof typeof revivers;
  readonly value: unknown;
}

const revivers = {
  // oxlint-disable-next-line no-restricted-globals -- restores a stored date, and reads no clock
  Date: (time: number | string) => new Date(Number(time)),
  Set: (items: unknown[]) => new Set(items),
  Map: (entries: [unknown, unknown][]) => new Map(entries),
  Object: (entries: [string, unknown][]) => Object.fromEntries(entries),
  Buffer: (base64: string) => Buffer.from(base64, "base64"),
  Uint8Array: (base64: string) => new Uint8Array(Buffer.from(base64, "base64")),
  bigint: BigInt,
  number: Number,
};

/** JSON that also preserves Date, Set, Map, bytes, bigint, NaN and Infinity. */
export const typedJson: Serde<unknown> = {
  serialize: (value, to) => (isPlainData(value) ? JSON.stringify(value) : stringify(value, to)),
  deserialize: (bytes) =>
    bytes[0] === TAGGED_PREFIX.charCodeAt(0)
      ? parseTagged(bytes.toString())
      : parseStored(bytes.toString()),
};

function parseTagged(text: string): unknown {
  try {
    return JSON.parse(text, revive);
  } catch {
    // The original error would quote the data.
    throw new SyntaxError("the data is not valid JSON with type tags");
  }
}

function stringify(value: unknown, to: SerdeContext): string {
  let hasTags = false;
  // Tag the original value, because toJSON has already converted a Date or Buffer in `converted`.
  const text = JSON.stringify(
    value,
    function (this: Record<string, unknown>, key, converted: unknown) {
      const tag = tagOf(this[key]) ?? escapeTypeProperty(converted);
      if (tag === undefined) rejectHiddenContents(converted, key, to);
      hasTags ||= tag !== undefined;
      return tag ?? converted;
    },
  );
  return hasTags ? TAGGED_PREFIX + text : text;
}

function rejectHiddenContents(value: unknown, field: string, { topic, isKey }: SerdeContext): void {
  if (typeof value !== "object" || value === null || isPlainObject(value)) return;
  if (Array.isArray(value) || Object.keys(value).length > 0) return;

  const part = isKey ? "key" : "value";
  const dataLoss = corruptionIn(value, field === "" ? part : `the field ${field} of the ${part}`);
  if (dataLoss !== undefined)
    throw corruptionError(topic, dataLoss, "serdes.json with { lossy: true }");
}

function tagOf(value: unknown): Tag | undefined {
  if (typeof value === "bigint") return { $type: "bigint", value: String(value) };
  if (typeof value === "number")
    return Number.isFinite(value) ? undefined : { $type: "number", value: String(value) };
  // Not instanceof: the value may come from another realm, as in Jest.
  const type = Object.prototype.toString.call(value).slice("[object ".length, -1);
  if (type === "Date") return { $type: type, value: (value as Date).getTime() };
  if (type === "Set" || type === "Map")
    return { $type: type, value: [...(value as Iterable<unknown>)] };
  if (type !== "Uint8Array") return undefined;
  const base64 = Buffer.from(value as Uint8Array).toString("base64");
  return { $type: Buffer.isBuffer(value) ? "Buffer" : type, value: base64 };
}

function escapeTypeProperty(value: unknown): Tag | undefined {
  if (typeof value !== "object" || value === null || !Object.hasOwn(value, "$type"))
    return undefined;
  return { $type: "Object", value: Object.entries(value).filter(([, item]) => item !== undefined) };
}

function revive(_key: string, value: unknown): unknown {
  if (!isPlainObject(value) || !Object.hasOwn(revivers, String(value["$type"]))) return value;
  const reviver = revivers[value["$type"] as Tag["$type"]] as (value: unknown) => unknown;
  return reviver(value["value"]);
}
