/** Deeper values take the slow path, where `JSON.stringify` reports a cycle. */
const DEPTH_MAX = 200;

/** Whether a field that is undefined, which JSON omits, counts as unchanged. */
type UndefinedFields = "allowed" | "not allowed";

/** Whether JSON returns a value unchanged. Allocates nothing, since it runs for every write. */
export function isPlainData(
  value: unknown,
  undefinedFields: UndefinedFields = "allowed",
  depth = 0,
): boolean {
  if (typeof value === "number") return Number.isFinite(value);
  if (typeof value !== "object") return typeof value === "string" || typeof value === "boolean";
  if (value === null) return true;
  return depth <= DEPTH_MAX && hasPlainParts(value, undefinedFields, depth + 1);
}

function hasPlainParts(value: object, undefinedFields: UndefinedFields, depth: number): boolean {
  if (Array.isArray(value)) {
    for (const item of value) if (!isPlainData(item, undefinedFields, depth)) return false;
    return true;
  }
  if (!isPlainObject(value)) return false;
  for (const key in value) {
    const field = value[key];
    if (field === undefined && undefinedFields === "allowed") continue;
    if (!isPlainData(field, undefinedFields, depth)) return false;
  }
  return true;
}

/** Whether a value is an object literal, of any realm. */
export function isPlainObject(value: unknown): value is Record<string, unknown> {
  if (typeof value !== "object" || value === null) return false;
  const prototype = Object.getPrototypeOf(value) as object | null;
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}
