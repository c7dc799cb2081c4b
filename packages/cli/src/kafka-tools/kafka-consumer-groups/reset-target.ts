import type { ResetTarget } from "@naru/client/tools";
import { parseDurationMs, parseTimeMs } from "../../group/times.ts";
import type { ToolOptions } from "./flags.ts";

/** Returns the reset target that the flags select, or undefined if there is none. */
export function targetOf(options: ToolOptions, nowMs: number): ResetTarget | undefined {
  const offset = options.integer("to-offset", Number.MAX_SAFE_INTEGER);
  if (offset !== undefined) return { to: "offset", offset };
  for (const to of ["earliest", "latest", "current"] as const) {
    if (options.has(`to-${to}`)) return { to };
  }
  const by = options.integer("shift-by", Number.MAX_SAFE_INTEGER);
  if (by !== undefined) return { to: "shift", by };
  const timestampMs = timestamp(options, nowMs);
  return timestampMs === undefined ? undefined : { to: "time", timestampMs };
}

/** Parses `--to-datetime`. As in Kafka's tools, a time without a zone is in UTC. */
export function datetimeMs(datetime: string): number {
  const ms = datetime.includes("T")
    ? (parseTimeMs(`${datetime}Z`) ?? parseTimeMs(datetime))
    : undefined;
  if (ms !== undefined) return ms;
  const reason = datetime.includes("T")
    ? `Unparseable date: "${datetime}"`
    : "Error parsing timestamp. It does not contain a 'T' according to ISO8601 format";
  throw new Error(`java.text.ParseException: ${reason}`);
}

function timestamp(options: ToolOptions, nowMs: number): number | undefined {
  const datetime = options.text("to-datetime");
  if (datetime !== undefined) return datetimeMs(datetime);
  const duration = options.text("by-duration");
  if (duration === undefined) return undefined;
  const ms = parseDurationMs(duration);
  if (ms === undefined) throw new Error("Text cannot be parsed to a Duration");
  return nowMs - ms;
}
