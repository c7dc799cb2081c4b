import { nodeRuntime } from "@naru/runtime/node";

const NUMBER = /^(int|long)(?:[([]\s*(?:(-?\d+)\s*,\s*)?(-?\d+)\s*[)\]])?$/;

/**
 * Returns a value for `${random.NAME}`: `uuid`, `int`, `long`, `int(10)` or `int[5,10]`. Any other
 * name gives 32 hexadecimal digits. Returns undefined for an invalid range.
 */
export function randomValue(name: string): string | undefined {
  const hex = Buffer.from(nodeRuntime().random.bytes(new Uint8Array(16))).toString("hex");
  if (name === "uuid") return hex.replace(/(.{8})(.{4}).(.{3}).(.{3})/, "$1-$2-4$3-a$4-");
  const [, type, min = "0", max] = NUMBER.exec(name) ?? [];
  if (type === undefined) return /^(?:int|long)\W/.test(name) ? undefined : hex;
  const bits = BigInt(`0x${hex}`);
  if (max === undefined) return String(BigInt.asIntN(type === "int" ? 32 : 64, bits));
  const span = BigInt(max) - BigInt(min);
  return span > 0n ? String(BigInt(min) + (bits % span)) : undefined;
}
