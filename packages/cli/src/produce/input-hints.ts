import { advise, type WarningOwner } from "@naru/runtime";
import { parseJsonLine, RECORD_FIELDS } from "./json-line.ts";

/** kcat prints headers as one flat list of names and values. */
const KCAT_FILTER =
  "{partition, timestamp: .ts, key, value: .payload, headers: " +
  "[.headers // [] | range(0; length; 2) as $i | {key: .[$i], value: .[$i + 1]}]}";
const RPK_FILTER = ".value //= null";

const IF_EVENTS = "If each object is the value of a record, also omit --input-format json.";
const JQ_VERSION = "Use jq 1.7 or later, because earlier versions round integers above 2^53.";
const RPK_TOMBSTONES =
  "That filter writes a tombstone for each missing value. Older versions of rpk also omit empty values.";

const hints = {
  array: `To write each element of a JSON array on its own line, pipe the input through: jq -c '.[]'\n${JQ_VERSION}\n${IF_EVENTS}`,
  pretty:
    `To write each object of pretty-printed JSON on one line, pipe the input through: jq -c '.'\n${JQ_VERSION}\n${IF_EVENTS}\n` +
    `For the output of 'rpk topic consume', use instead: jq -c '${RPK_FILTER}'\n${RPK_TOMBSTONES}`,
  kcat: `To convert the output of 'kcat -J', pipe it through: jq -c '${KCAT_FILTER}'`,
  rpk: `To convert the output of 'rpk topic consume', pipe it through: jq -c '${RPK_FILTER}'\n${RPK_TOMBSTONES}`,
  event:
    "To write each line unchanged as the value of a record, omit --input-format json.\n" +
    "To also use a field such as id as the key, keep the option and pipe the input through: " +
    `jq -c '{key: (.id // error("no id") | tostring), value: tojson}'\n${JQ_VERSION}`,
} as const;

const ARRAY_START = /^\[\s*(?:\{|$)/;
const CONSUME_FIELDS = ["topic", "partition", "offset", "timestamp", "headers"];
const RPK_FIELDS = ["topic", "partition", "offset", "timestamp"];

/** Returns how to convert the input, if a rejected line has a well-known format. */
export function conversionHint(line: Uint8Array): string | undefined {
  const text = new TextDecoder().decode(line).trim();
  const json = jsonOf(text);
  if (Array.isArray(json) || ARRAY_START.test(text)) return hints.array;
  if (text === "{") return hints.pretty;
  if (!isObject(json)) return undefined;

  if (hasFields(json, ["tstype", "ts", "payload"])) return hints.kcat;
  if (hasRecordValue(json)) return undefined;
  if (hasUnknownField(json)) return hints.event;
  return hasFields(json, RPK_FIELDS) && !("value" in json) ? hints.rpk : undefined;
}

/** Warns if a line of text input is a record as `naru consume --json` prints it. */
export function warnIfJsonRecord(line: Uint8Array, warnings: WarningOwner): void {
  const json = jsonOf(new TextDecoder().decode(line));
  if (!isObject(json) || !hasFields(json, CONSUME_FIELDS) || !isValidRecord(line)) return;

  advise(
    warnings,
    "NARU_JSON_RECORDS_AS_TEXT",
    "Hint: the input looks like the output of 'naru consume --json', but is read as plain text. " +
      "To copy the keys, values, headers and timestamps that it describes, add --input-format json.",
  );
}

function isValidRecord(line: Uint8Array): boolean {
  try {
    return parseJsonLine(line) !== undefined;
  } catch {
    return false;
  }
}

function hasRecordValue({ value, valueBase64 }: Record<string, unknown>): boolean {
  return typeof value === "string" || value === null || valueBase64 !== undefined;
}

function hasUnknownField(json: object): boolean {
  return Object.keys(json).some((name) => !RECORD_FIELDS.includes(name));
}

function hasFields(json: object, names: readonly string[]): boolean {
  return names.every((name) => name in json);
}

function isObject(json: unknown): json is Record<string, unknown> {
  return typeof json === "object" && json !== null;
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
