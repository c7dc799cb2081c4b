import { parseIsoDuration } from "@naru/config";

/** Kafka's `auto.offset.reset`: where to start without a valid committed offset. */
export type OffsetReset = "earliest" | "latest" | "none" | { readonly agoMs: number };

/**
 * Parses `earliest`, `latest`, `none` or `by_duration:PT1H30M` (KIP-1106). Undefined if invalid.
 */
export function parseOffsetReset(text: string): OffsetReset | undefined {
  if (text === "earliest" || text === "latest" || text === "none") return text;
  const [, duration = ""] = /^by_duration:(.*)$/i.exec(text) ?? [];
  const agoMs = parseIsoDuration(duration);
  return agoMs === undefined ? undefined : { agoMs };
}
