const UNITS = ["b", "kb", "mb", "gb", "tb"];

/**
 * Parses `10GB`, `1.5 MiB` or a plain number. All units are powers of 1024. Returns undefined for
 * invalid text and for 0.
 */
export function parseBytes(text: string): number | undefined {
  const [, count, unit = "b"] = /^([\d.]+) ?([a-z]+)?$/.exec(text.toLowerCase()) ?? [];
  const power = UNITS.indexOf(unit.replace("ib", "b"));
  return power >= 0 && Number(count) > 0 ? Number(count) * 1024 ** power : undefined;
}
