/** Every integer beyond 2^53 has at least 16 digits. */
const MANY_DIGITS = /\d{16}/;
/** Strings are matched too, so that the digits inside them are skipped. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/** Whether valid JSON has an integer that changes when it is parsed and written again. */
export function hasRoundedInteger(text: string): boolean {
  if (!MANY_DIGITS.test(text)) return false;
  return (text.match(TOKEN) ?? []).some(
    (token) => isLarge(token) && String(Number(token)) !== token,
  );
}

/** Like `JSON.parse`, but an integer beyond 2^53 becomes a bigint. */
export function parseExact(text: string): unknown {
  const rounded: unknown = JSON.parse(text);
  if (!MANY_DIGITS.test(text)) return rounded;
  // Node 20 gives a reviver no source text, so a second parse reads the large integers as strings.
  const quoted = text.replace(TOKEN, (token) => (isLarge(token) ? `"${token}"` : token));
  return quoted === text ? rounded : withBigInts(rounded, JSON.parse(quoted));
}

/** Like `JSON.stringify`, but a bigint is written as a number. */
export function stringifyExact(value: unknown): string {
  let hasBigInt = false;
  const write = (marker: string): string =>
    JSON.stringify(value, function (this: Record<string, unknown>, key, converted: unknown) {
      // Applications often define BigInt.prototype.toJSON, which has already been applied.
      const item = typeof this[key] === "bigint" ? this[key] : converted;
      if (typeof item !== "bigint") return converted;
      hasBigInt = true;
      return `${marker}${item}`;
    });
  const plain = write("");
  if (!hasBigInt) return plain;
  let marker = "bigint";
  while (plain.includes(marker)) marker += "_".repeat(marker.length);
  return write(marker).replaceAll(new RegExp(`"${marker}(-?\\d+)"`, "g"), "$1");
}

function isLarge(token: string): boolean {
  return /^-?\d{16,}$/.test(token) && !Number.isSafeInteger(Number(token));
}

function withBigInts(rounded: unknown, quoted: unknown): unknown {
  if (typeof rounded === "number" && typeof quoted === "string") return BigInt(quoted);
  if (typeof rounded !== "object" || rounded === null) return rounded;
  const [target, source] = [rounded, quoted] as Record<string, unknown>[];
  for (const key of Object.keys(rounded)) target![key] = withBigInts(target![key], source![key]);
  return rounded;
}
