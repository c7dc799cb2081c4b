/** Limited because converting between bytes and digits takes superlinear time. */
export const DECIMAL_DIGITS_MAX = 1_000;

/** The attributes of Avro's `decimal`. `size` is set if the underlying type is `fixed`. */
export interface DecimalShape {
  readonly precision: number;
  readonly scale: number;
  readonly size: number | undefined;
}

/** Converts a big-endian two's complement integer to text with `scale` decimal places. */
export function decimalText(bytes: Buffer, scale: number): string {
  if (bytes.length > DECIMAL_DIGITS_MAX)
    throw new RangeError(`a decimal has more than ${DECIMAL_DIGITS_MAX} bytes`);
  const unscaled = BigInt.asIntN(8 * bytes.length, BigInt(`0x0${bytes.toString("hex")}`));
  const digits = String(unscaled).replace(/\d+/, (all) => all.padStart(scale + 1, "0"));
  return scale > 0 ? `${digits.slice(0, -scale)}.${digits.slice(-scale)}` : digits;
}

/** Converts decimal text to bytes. Returns undefined if it does not fit without rounding. */
export function decimalBytes(
  text: string,
  { precision, scale, size }: DecimalShape,
): Buffer | undefined {
  const [, sign, whole, fraction = ""] = /^(-?)(\d+)(?:\.(\d+))?$/.exec(text) ?? [];
  if (whole === undefined || /[^0]/.test(fraction.slice(scale))) return undefined;
  const digits = (whole + fraction.slice(0, scale).padEnd(scale, "0")).replace(/^0+/, "");
  if (digits.length > Math.min(precision, DECIMAL_DIGITS_MAX)) return undefined;
  const unscaled = BigInt(`${sign}0${digits}`);
  const neededBytes = ((unscaled < 0n ? ~unscaled : unscaled).toString(2).length >> 3) + 1;
  const length = size ?? neededBytes;
  if (neededBytes > length) return undefined;
  return Buffer.from(
    BigInt.asUintN(8 * length, unscaled)
      .toString(16)
      .padStart(2 * length, "0"),
    "hex",
  );
}
