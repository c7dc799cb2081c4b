// Formats numbers as Java does: 1.0, 1.0E10, NaN, Infinity.

const FIXED_NOTATION_MIN = 1e-3;
const FIXED_NOTATION_MAX = 1e7;

/** Formats a number like Java's Double.toString. */
export function javaDouble(value: number): string {
  return formatDecimal(value, (exact) => exact.toExponential());
}

/** Formats a number like Java's Float.toString, with the fewest digits that identify it. */
export function javaFloat(value: number): string {
  return formatDecimal(value, (exact) => {
    for (let digits = 0; digits < 8; digits += 1) {
      const text = exact.toExponential(digits);
      if (Math.fround(Number(text)) === exact) return text;
    }
    return exact.toExponential(8);
  });
}

function formatDecimal(value: number, toShortestExponential: (value: number) => string): string {
  if (!Number.isFinite(value)) return String(value);
  if (value === 0) return Object.is(value, -0) ? "-0.0" : "0.0";
  const [mantissa = "", power = ""] = toShortestExponential(value).split("e");
  const size = Math.abs(value);
  if (size >= FIXED_NOTATION_MIN && size < FIXED_NOTATION_MAX) {
    const digits = (mantissa.split(".")[1] ?? "").length - Number(power);
    return value === Number(`${mantissa}e${power}`) && digits <= 0
      ? `${value.toFixed(0)}.0`
      : Number(`${mantissa}e${power}`).toFixed(digits);
  }
  const decimalMantissa = mantissa.includes(".") ? mantissa : `${mantissa}.0`;
  return `${decimalMantissa}E${Number(power)}`;
}
