import {
  countText,
  durationText,
  english,
  waitingText,
  type LagFigures,
} from "@naru/monitor/words";
import { koreanDuration, koreanLagMessages } from "./korean-lag.ts";
import { korean } from "./korean.ts";

const isKorean =
  navigator.languages.find((each) => /^(en|ko)\b/.test(each))?.startsWith("ko") === true;
export const language = isKorean ? "ko" : "en";
export const lagMessages = isKorean ? koreanLagMessages : english;
export const duration: (ms: number) => string = isKorean ? koreanDuration : durationText;

/** A UI string in English. A string without a translation is a compile error. */
export type Text = keyof typeof korean;

/** Translates a string to the browser's language. `{0}` is replaced with the first value. */
export function t(text: Text, ...values: (string | number)[]): string {
  return (isKorean ? korean[text] : text).replace(/\{(\d)\}/g, (_, index: string) =>
    String(values[Number(index)]),
  );
}

export const NONE = "–";

export function formatCount(value: number | null | undefined): string {
  return value === null || value === undefined ? NONE : countText(value);
}

export function formatWaitingTime(figures: LagFigures): string {
  return figures.waitingMs === null ? NONE : waitingText(figures, duration);
}

export function formatSize(bytes: number | null): string {
  if (bytes === null) return NONE;
  const power = Math.min(5, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
  return `${countText(bytes / 1_000 ** power)} ${["B", "kB", "MB", "GB", "TB", "PB"][power]}`;
}

/** Formats a timestamp as `2026-12-24 18:30:05.120` in local time, or as a dash if invalid. */
export function formatExactTime(ms: number): string {
  const local = new window.Date(ms - new window.Date(ms).getTimezoneOffset() * 60_000);
  return ms < 0 || Number.isNaN(local.getTime())
    ? NONE
    : local.toISOString().replace("T", " ").slice(0, -1);
}

export function formatTime(ms: number): string {
  return formatExactTime(ms).replace(/\.\d+$/, "");
}

/** Parses the value of a `datetime-local` input into epoch milliseconds. */
export function timeMsOf(text: string): number {
  return window.Date.parse(text);
}
