import { isPlainData } from "./plain-data.ts";

/**
 * Describes the first part of a value that JSON would replace with `null` or `{}`, as in
 * "value.total is NaN". Call it after `JSON.stringify`, which rejects cycles.
 */
export function corruptionIn(value: unknown, path: string): string | undefined {
  if (isPlainData(value)) return undefined;
  if (typeName(value) === "Date" && Number.isNaN(Number(value)))
    return `${path} is an invalid Date`;
  const json = afterToJson(value);
  if (typeof json === "number") return Number.isFinite(json) ? undefined : `${path} is ${json}`;
  if (typeof json !== "object" || json === null) return undefined;
  if (hasHiddenContents(json)) return `${path} is ${withArticle(typeName(json))}`;
  for (const [key, item] of Object.entries(json)) {
    const found = corruptionIn(item, Array.isArray(json) ? `${path}[${key}]` : `${path}.${key}`);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** How error messages name the option of `serdes.json` that disables its checks. */
export const LOSSY_SERDE = "serdes.json with { lossy: true }";

/** Returns the error for a result of `corruptionIn`, which names the option that allows it. */
export function corruptionError(topic: string, dataLoss: string, option: string): TypeError {
  return new TypeError(
    `topic ${topic}: ${dataLoss}, which cannot be serialized as JSON. Convert it to plain ` +
      `data, or use ${option} to write it as JSON.stringify does.`,
  );
}

/** Returns the value that `JSON.stringify` writes in place of an object with `toJSON`. */
export function afterToJson(value: unknown): unknown {
  const toJSON = (value as { toJSON?: unknown } | null | undefined)?.toJSON;
  return typeof toJSON === "function" ? toJSON.call(value, "") : value;
}

function hasHiddenContents(value: object): boolean {
  const type = typeName(value);
  if (type === "Object" || type === "Array" || type === "Uint8Array") return false;
  if (type === "Map" || type === "Set" || type === "Promise") return true;
  return Object.keys(value).length === 0 && JSON.stringify(value) === "{}";
}

/** Not instanceof: the value may come from another realm, as in Jest. */
function typeName(value: unknown): string {
  return Object.prototype.toString.call(value).slice("[object ".length, -1);
}

function withArticle(type: string): string {
  return `${/^[AEIO]/.test(type) ? "an" : "a"} ${type}`;
}
