/** Returns JSON in which bytes are base64, and numbers that JSON would change are strings. */
export function jsonOf(value: unknown): string {
  return JSON.stringify(value, function (this: Record<string, unknown>, key, plain: unknown) {
    const own = this[key];
    if (own instanceof Uint8Array) return Buffer.from(own).toString("base64");
    if (typeof own === "bigint")
      return Number.isSafeInteger(Number(own)) ? Number(own) : String(own);
    return typeof own === "number" && !Number.isFinite(own) ? String(own) : plain;
  });
}
