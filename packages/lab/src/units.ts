import { parseBytes } from "@naru/config";

/** Powers of two, as in Kafka's perf tools, so that the results are comparable. */
export const MB = 2 ** 20;
export const GB = 2 ** 30;

const byteUnits: Readonly<Record<string, number>> = {
  b: 1,
  kb: 2 ** 10,
  mb: MB,
  gb: GB,
  tb: 2 ** 40,
};
const secondsPer: Readonly<Record<string, number>> = { s: 1, min: 60, h: 3_600, d: 86_400 };

/** A rate in records or bytes per second. */
export interface Rate {
  readonly perSecond: number;
  readonly unit: "records" | "bytes";
}

/** Parses `100/s`, `6000/min` or `20MB/s`. Returns undefined for invalid text and for 0. */
export function parseRate(text: string): Rate | undefined {
  const [, amount = "", period = "s"] = /^([^/]+)(?:\/(\w+))?$/.exec(text) ?? [];
  const perSecond = Number(parseBytes(amount)) / Number(secondsPer[period]);
  return perSecond > 0 ? { perSecond, unit: /b$/i.test(amount) ? "bytes" : "records" } : undefined;
}

/** Rounds to two significant digits, or to an integer from 10 upwards: 0.002, 3.1, 41, 1620. */
export function figureText(value: number): string {
  return String(value >= 10 ? Math.round(value) : Number(value.toPrecision(2)));
}

export function bytesText(bytes: number): string {
  const [unit, size] = Object.entries(byteUnits).findLast(([, each]) => each <= bytes) ?? ["b", 1];
  return `${figureText(bytes / size)} ${unit.toUpperCase()}`;
}

export function rateText({ perSecond, unit }: Rate): string {
  return `${unit === "bytes" ? bytesText(perSecond) : Number(perSecond.toPrecision(4))}/s`;
}

export function durationText(ms: number): string {
  if (ms >= 7_200_000) return `${figureText(ms / 3_600_000)} hours`;
  return ms < 120_000 ? `${figureText(ms / 1_000)} s` : `${figureText(ms / 60_000)} minutes`;
}

/** Formats a count with a pluralized noun, such as `1 server` or `4 servers`. */
export function countText(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}
