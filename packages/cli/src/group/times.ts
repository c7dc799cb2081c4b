import { parseIsoDuration } from "@naru/config";

const DATE = /^(\d{4})([-/.])(\d\d?)\2(\d\d?)(?:[T ](.+))?$/i;
const TIME = /^(\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d{1,9}))?)? ?(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)?$/i;
const MONTH = "(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*";
const NAMED_MONTH = new RegExp(
  `(?:\\b(\\d\\d?) ${MONTH}|\\b${MONTH} (\\d\\d?),?) .*\\b\\d{4}\\b`,
  "i",
);

/**
 * Parses the time given to a flag, in milliseconds since the epoch. The year must come first or the
 * month must be named, so that day and month are never guessed. Without a zone, `2026-11-22` is UTC
 * and everything else is local time, as in JavaScript. Returns undefined for any other text.
 */
export function parseTimeMs(text: string): number | undefined {
  const [, year, separator, month = "", day = "", time] = DATE.exec(text.trim()) ?? [];
  if (year === undefined) return namedMonthMs(text);
  const date = `${year}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`;
  const midnightMs = tryParseDate(date);
  // JavaScript moves February 30 to March.
  if (midnightMs === undefined || !isoTime(midnightMs).startsWith(date)) return undefined;
  if (time === undefined && separator === "-") return midnightMs;
  return dateAndTimeMs(date, time ?? "00:00");
}

function dateAndTimeMs(date: string, time: string): number | undefined {
  const [, hour, minute, second = "00", fraction = "", zone = ""] = TIME.exec(time) ?? [];
  if (hour === undefined) return undefined;
  const milliseconds = fraction.padEnd(3, "0").slice(0, 3);
  const offset = zone.replace(/^[a-z]+$/i, "Z").replace(/^[+-]\d\d$/, "$&:00");
  return tryParseDate(
    `${date}T${hour.padStart(2, "0")}:${minute}:${second}.${milliseconds}${offset}`,
  );
}

/** Parses forms such as `Wed, 04 Mar 2020 00:00:00 GMT`. */
function namedMonthMs(text: string): number | undefined {
  const [, dayFirst, monthLast, monthFirst, dayLast] = NAMED_MONTH.exec(text) ?? [];
  const day = Number(dayFirst ?? dayLast);
  const midnightMs = tryParseDate(
    `${day} ${monthLast ?? monthFirst} ${/\d{4}/.exec(text)?.[0]} UTC`,
  );
  const exists = midnightMs !== undefined && Number(isoTime(midnightMs).slice(8, 10)) === day;
  return exists ? tryParseDate(text) : undefined;
}

function tryParseDate(text: string): number | undefined {
  // oxlint-disable-next-line no-restricted-globals -- parses text, and does not read the clock
  const ms = Date.parse(text);
  return Number.isNaN(ms) ? undefined : ms;
}

/** Parses a signed ISO 8601 duration such as `P1DT2H30M` into ms. Returns undefined if invalid. */
export function parseDurationMs(text: string): number | undefined {
  const ms = /T$/i.test(text) ? undefined : parseIsoDuration(text.replace(/^[+-]/, ""));
  return ms !== undefined && text.startsWith("-") ? -ms : ms;
}

/** Formats a timestamp as `2026-11-22T08:00:00.000Z`. */
export function isoTime(ms: number): string {
  // oxlint-disable-next-line no-restricted-globals -- formats a time without reading the clock
  return new Date(ms).toISOString();
}

/** Formats a timestamp as in the log lines of Kafka's tools: `2026-11-22 08:00:00,000`. */
export function logTime(ms: number): string {
  const [day = "", time = ""] = isoTime(ms).split("T");
  return `${day} ${time.replace(".", ",").replace("Z", "")}`;
}
