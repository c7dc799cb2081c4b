// Flag value parsers. Each error names the flag and shows a valid value.
import * as fs from "node:fs";
import * as path from "node:path";
import { parseBytes, parseDuration } from "@naru/config";
import { jsonOrders, MB, parseRate, type Rate } from "@naru/lab/tools";
import { lines } from "../produce/lines.ts";
import type { Services } from "../services.ts";

const SAMPLE_BYTES_MAX = 32 * MB;
const SAMPLE_LINES_MAX = 100_000;

export function rejectFlag(flag: string, found: string | number, expected: string): never {
  throw new Error(`--${flag}: found '${found}', expected ${expected}.`);
}

export function durationOf(flag: string, text: string): number {
  return parseDuration(text) || rejectFlag(flag, text, "a duration such as 90s or 10m");
}

export function bytesMaxOf({ maxBytes }: { readonly maxBytes: string }): number {
  return parseBytes(maxBytes) ?? rejectFlag("max-bytes", maxBytes, "a size such as 500MB or 10GB");
}

export function rateOf(flag: string, text: string | undefined): Rate | undefined {
  if (text === undefined) return undefined;
  return parseRate(text) ?? rejectFlag(flag, text, "a rate such as 100/s or 20MB/s");
}

export function checkMinimum(
  flag: string,
  count: number | undefined,
  min: number,
): number | undefined {
  return count !== undefined && count < min ? rejectFlag(flag, count, `at least ${min}`) : count;
}

/** Throws when more than one of these flags was given. */
export function checkExclusiveFlags(flags: Readonly<Record<string, unknown>>): void {
  const presentFlags = Object.keys(flags).filter(
    (name) => flags[name] !== undefined && flags[name] !== false,
  );
  if (presentFlags.length > 1)
    throw new Error(`--${presentFlags.join(" and --")} cannot be used together.`);
}

/** Throws if the output file is not writable, so that a long run fails before it starts. */
export function checkWritable(flag: string, file: string): void {
  const stats = fs.statSync(file, { throwIfNoEntry: false });
  if (stats?.isDirectory() === true) rejectFlag(flag, file, "a file, not a directory");
  try {
    fs.accessSync(stats === undefined ? path.dirname(file) : file, fs.constants.W_OK);
  } catch {
    rejectFlag(flag, file, "a writable file in an existing directory");
  }
}

/** Returns the first non-empty lines of the --sample file, or generated JSON orders by default. */
export async function payloadsOf(
  file: string | undefined,
  services: Services,
): Promise<Uint8Array[]> {
  if (file === undefined) return jsonOrders();
  const payloads: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of lines(services.readFile(file), file)) {
    for (const payload of chunk) {
      if (payload.length > 0) payloads.push(payload);
      bytes += payload.length;
    }
    if (bytes >= SAMPLE_BYTES_MAX || payloads.length >= SAMPLE_LINES_MAX) break;
  }
  return payloads.length > 0
    ? payloads
    : rejectFlag("sample", file, "a file with at least one line");
}
