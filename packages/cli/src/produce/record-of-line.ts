import type { ProducerRecord } from "@naru/client";
import type { ProduceOptions } from "./produce-options.ts";

/** Returns a function that converts a line to a record. With a key separator, it skips blanks. */
export function recordOfLine(
  options: ProduceOptions,
): (line: Uint8Array) => ProducerRecord | undefined {
  const { topic, partition } = options;
  const headers = headersOf(options.header);
  const separator =
    options.keySeparator === undefined ? undefined : Buffer.from(options.keySeparator);
  const nullMarker = options.nullMarker === undefined ? undefined : Buffer.from(options.nullMarker);
  const valueOf = (bytes: Uint8Array): Uint8Array | null =>
    nullMarker?.equals(bytes) === true ? null : bytes;
  return (line) => {
    if (separator === undefined) return { topic, partition, value: valueOf(line), headers };
    const at = indexOf(line, separator);
    if (at < 0 && Buffer.from(line).toString().trim() === "") return undefined;
    if (at < 0) throw new Error(missingSeparatorText(line, options));
    const key = line.subarray(0, at);
    return { topic, partition, key, value: valueOf(line.subarray(at + separator.length)), headers };
  };
}

function indexOf(line: Uint8Array, separator: Buffer): number {
  // Buffer's search calls into C++, which takes longer than scanning a key.
  if (separator.length === 1) return Uint8Array.prototype.indexOf.call(line, separator[0]!);
  return Buffer.from(line.buffer, line.byteOffset, line.length).indexOf(separator);
}

/** Parses the --header options. */
export function headersOf(args: readonly string[]): [string, string][] | undefined {
  if (args.length === 0) return undefined;
  return args.map((arg) => {
    const equals = arg.indexOf("=");
    if (equals < 1) throw new Error(`--header: found '${arg}', expected KEY=VALUE.`);
    return [arg.slice(0, equals), arg.slice(equals + 1)];
  });
}

function missingSeparatorText(line: Uint8Array, { keySeparator }: ProduceOptions): string {
  const excerpt = Buffer.from(line).toString("utf8").slice(0, 60);
  return (
    `input: found the line '${excerpt}', expected '${keySeparator}' between key and value ` +
    "(--key-separator). This line and the lines after it were not written."
  );
}
