/** Returns JSON in which bytes are base64, and numbers that JSON would change are strings. */
export function jsonOf(value: unknown): string {
  return JSON.stringify(value, function (this: Record<string, unknown>, key, jsonValue: unknown) {
    const original = this[key];
    if (original instanceof Uint8Array) return Buffer.from(original).toString("base64");
    if (typeof original === "bigint")
      return Number.isSafeInteger(Number(original)) ? Number(original) : String(original);
    return typeof original === "number" && !Number.isFinite(original)
      ? String(original)
      : jsonValue;
  });
}
