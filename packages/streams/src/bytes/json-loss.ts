import { isPlainData, isPlainObject } from "@naru/client/parts";

/**
 * Describes the first part of `value` whose type differs in `restored`: "value.tags[0] is a Set".
 */
export function describeJsonLoss(
  value: unknown,
  restored: unknown,
  path: string,
): string | undefined {
  if (isPlainData(value ?? null)) return undefined;
  const type = typeOf(value);
  if (type !== typeOf(restored)) return `${path} is ${type}`;
  const [before, after] = [partsOf(value), partsOf(restored)];
  // A schema can turn the `{}` of a Map into an empty Map.
  if (Array.isArray(before) && before.length !== after["length"]) return `${path} is ${type}`;
  for (const [key, item] of Object.entries(before)) {
    const loss = describeJsonLoss(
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
