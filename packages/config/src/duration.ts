const ISO = /^P(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?$/i;

const SIMPLE = /^(\d+)(ns|us|ms|s|m|h|d)$/i;
const unitsMs: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

/** Parses an ISO 8601 duration such as `PT1H30M` to milliseconds. Returns undefined if invalid. */
export function parseIsoDuration(text: string): number | undefined {
  const parts = ISO.exec(text)?.slice(1);
  if (parts === undefined || parts.every((part) => part === undefined)) return undefined;
  const [days = 0, hours = 0, minutes = 0, seconds = 0] = parts.map((part) => Number(part ?? 0));
  return Math.round((((days * 24 + hours) * 60 + minutes) * 60 + seconds) * 1_000);
}

/**
 * Parses a Spring duration such as `10s` or `PT10S` to milliseconds. Returns undefined if invalid.
 */
export function parseDuration(text: string): number | undefined {
  const [, count, unit = ""] = SIMPLE.exec(text) ?? [];
  if (count === undefined) return parseIsoDuration(text);
  return Math.trunc(Number(count) * (unitsMs[unit.toLowerCase()] ?? 1));
}
