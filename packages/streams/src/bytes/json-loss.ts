/** Deeper values take the slow path, where `JSON.stringify` reports a cycle. */
const DEPTH_MAX = 200;

/** Whether JSON returns a value unchanged. Allocates nothing, since it runs for every write. */
export function isPlainData(value: unknown, depth = 0): boolean {
  if (typeof value === "number") return Number.isFinite(value);
  if (typeof value !== "object") return typeof value === "string" || typeof value === "boolean";
  if (value === null) return true;
  return depth <= DEPTH_MAX && hasPlainParts(value, depth);
}

function hasPlainParts(value: object, depth: number): boolean {
  if (Array.isArray(value)) {
    for (const item of value) if (!isPlainData(item, depth + 1)) return false;
    return true;
  }
  if (!isPlainObject(value)) return false;
  for (const key in value) if (!isPlainData(value[key] ?? null, depth + 1)) return false;
  return true;
}

/** Whether a value is an object literal, of any realm. */
export function isPlainObject(value: unknown): value is Record<string, unknown> {
  if (typeof value !== "object" || value === null) return false;
  const prototype = Object.getPrototypeOf(value) as object | null;
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** The first part of `value` whose type differs in `restored`: "value.tags[0] is a Set". */
export function lossIn(value: unknown, restored: unknown, path: string): string | undefined {
  if (isPlainData(value ?? null)) return undefined;
  const type = typeOf(value);
  if (type !== typeOf(restored)) return `${path} is ${type}`;
  const [before, after] = [partsOf(value), partsOf(restored)];
  for (const [key, item] of Object.entries(before)) {
    const loss = lossIn(
      item,
      after[key],
      Array.isArray(before) ? `${path}[${key}]` : `${path}.${key}`,
    );
    if (loss !== undefined) return loss;
  }
  return undefined;
}

function typeOf(value: unknown): string {
  if (typeof value === "number" && !Number.isFinite(value)) return String(value);
  if (typeof value !== "object" || value === null) return `of type ${typeof value}`;
  return `a ${isPlainObject(value) ? "plain object" : value.constructor.name}`;
}

/** The items of a collection, or the properties of an object. */
function partsOf(value: unknown): Record<string, unknown> {
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return {};
  return (Symbol.iterator in value ? [...(value as Iterable<unknown>)] : value) as Record<
    string,
    unknown
  >;
}
