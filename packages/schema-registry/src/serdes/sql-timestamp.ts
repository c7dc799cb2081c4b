const SQL_TIMESTAMP = /^(\d{4}-\d\d-\d\d)[ T]([\d:.]+) ?(?:Z|UTC|([+-]\d\d):?(\d\d)?)$/;

/**
 * Converts a time as databases export it, such as `2026-01-31 12:00:00+00`, to RFC 3339. Returns
 * other text unchanged, including a time without a UTC offset.
 */
export function fromSqlTimestamp(text: string): string {
  const [, day, time, hours, minutes = "00"] = SQL_TIMESTAMP.exec(text) ?? [];
  if (day === undefined) return text;
  return `${day}T${time}${hours === undefined ? "Z" : `${hours}:${minutes}`}`;
}
