import { Environment } from "@marcbachmann/cel-js";
import type { Search } from "../api.ts";
import { DECODED_BYTES_MAX, textOf, type Decoded } from "./plain-formats.ts";
import type { RawRecord, RecordDecoder } from "./record-decoder.ts";

/** The fields of `record` in a CEL expression. The names match those of Kafbat UI. */
export const recordFields: Readonly<
  Record<string, (record: RawRecord, decoder: RecordDecoder) => unknown>
> = {
  partition: ({ partition }) => BigInt(partition),
  offset: ({ offset }) => BigInt(offset),
  timestampMs: ({ timestampMs }) => BigInt(timestampMs),
  keyAsText: (record, decoder) => decoder.decode(record, "key")?.text,
  valueAsText: (record, decoder) => decoder.decode(record, "value")?.text,
  key: (record, decoder) => objectOrText(decoder.decode(record, "key")),
  value: (record, decoder) => objectOrText(decoder.decode(record, "value")),
  headers: ({ headers }) =>
    new Map(headers.map(({ key, value }) => [key, value === null ? "" : textOf(value)])),
};

export const celEnvironment = new Environment({
  homogeneousAggregateLiterals: false,
}).registerVariable("record", "map");

type Filter = (record: RawRecord) => boolean;

/** Creates the predicate for a search. `warn` reports records that cannot be fully evaluated. */
export function filterOf(
  { mode, filter }: Pick<Search, "mode" | "filter">,
  decoder: RecordDecoder,
  warn: (warning: string) => void,
): Filter {
  if (filter === "") return () => true;

  const matches =
    mode === "cel" ? expressionFilter(filter, decoder, warn) : textFilter(filter, decoder);
  return (record) => {
    if (
      (record.value?.length ?? 0) > DECODED_BYTES_MAX ||
      record.headers.length < record.headerCount
    ) {
      warn(
        `Partition ${record.partition}: the record at offset ${record.offset} is too ` +
          "large, so only its beginning was searched.",
      );
    }
    return matches(record);
  };
}

/** Creates a case-insensitive substring filter on the key, value and headers. */
function textFilter(text: string, decoder: RecordDecoder): Filter {
  const pattern = new RegExp(text.replace(/[^\w ]/g, plainOrEscaped), "i");
  const partMatches = (record: RawRecord, part: "key" | "value"): boolean => {
    const decoded = decoder.decode(record, part);
    // Also search the raw bytes, because most binary formats store strings as plain UTF-8.
    return (
      decoded !== null &&
      (pattern.test(decoded.text) ||
        (decoded.format === "hex" && pattern.test(textOf(record[part]!))))
    );
  };
  return (record) =>
    partMatches(record, "value") ||
    partMatches(record, "key") ||
    record.headers.some(
      ({ key, value }) => pattern.test(key) || (value !== null && pattern.test(textOf(value))),
    );
}

/** Matches a character or its JSON escape. Python escapes all non-ASCII characters by default. */
function plainOrEscaped(character: string): string {
  const code = character.charCodeAt(0).toString(16).padStart(4, "0");
  const backslash = '"/\\'.includes(character) ? "\\\\?" : "";
  return `(?:${backslash}\\u${code}|\\\\u${code})`;
}

function expressionFilter(
  expression: string,
  decoder: RecordDecoder,
  warn: (warning: string) => void,
): Filter {
  const evaluate = celEnvironment.parse(expression);
  // Decode only the fields that the expression references.
  const usedFields = Object.entries(recordFields).filter(([name]) =>
    new RegExp(`\\b${name}\\b`).test(expression),
  );
  // A missing key or value is null, except for `has(record.value)`, as it is written for Kafbat UI.
  const testedFields = new Set(
    Array.from(expression.matchAll(/\bhas\s*\(\s*record\.(\w+)\s*\)/g), ([, name]) => name),
  );

  return (raw) => {
    const record: Record<string, unknown> = {};
    for (const [name, fieldOf] of usedFields)
      record[name] = fieldOf(raw, decoder) ?? (testedFields.has(name) ? undefined : null);

    // Disable stack traces. A missing field throws for each record, and they would dominate the
    // cost.
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    try {
      const result: unknown = evaluate({ record });
      if (typeof result !== "boolean")
        warn("Skipped records for which the expression did not return true or false.");
      return result === true;
    } catch (error) {
      warn(
        `Skipped records on which the expression failed: ${(error as Error).message.split("\n", 1)[0]!.slice(0, 200)}`,
      );
      return false;
    } finally {
      Error.stackTraceLimit = stackTraceLimit;
    }
  };
}

/** Parses a JSON object into a map. Any other data is returned as text. */
function objectOrText(decoded: Decoded | null): unknown {
  if (decoded === null || !/^\s*\{/.test(decoded.text)) return decoded?.text;
  try {
    return JSON.parse(decoded.text);
  } catch {
    return decoded.text;
  }
}
