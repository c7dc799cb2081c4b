import { format } from "node:util";

export { isDeepStrictEqual } from "node:util";

/** Writes a record to standard output, as Java's `print` does. */
export function printRecord(label: string, key: unknown, value: unknown): void {
  console.log(`[${label}]: ${format(key)}, ${format(value)}`);
}
