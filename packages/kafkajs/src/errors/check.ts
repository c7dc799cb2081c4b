import { KafkaJSNonRetriableError } from "./error-classes.ts";

/** Throws unless `isValid` is truthy. Untyped callers can pass any value as an argument. */
export function check(isValid: unknown, message: string): asserts isValid {
  if (!isValid) throw new KafkaJSNonRetriableError(message);
}

/** Throws for the first invalid item. */
export function checkEach<Item>(
  items: readonly Item[],
  isValid: (item: Item) => unknown,
  message: string | ((item: Item) => string),
): void {
  for (const item of items) {
    if (!isValid(item)) check(false, typeof message === "string" ? message : message(item));
  }
}

/** Throws unless the value is an array. The value is appended to the message. */
export function checkArray(value: unknown, message: string): void {
  if (!Array.isArray(value)) check(false, `${message} ${String(value)}`);
}

/** Formats an invalid argument as KafkaJS's messages do, including "[object Object]". */
export function formatArgument(value: unknown): string {
  return String(value);
}

export function isText(value: unknown): value is string {
  return typeof value === "string";
}

/** Parses an offset given as a string, number, bigint or Long. */
export function offsetOf(input: unknown): number {
  const text = String(input);
  const offset = /^\s*-?\d+\s*$/.test(text) ? Number(text) : Number.NaN;
  if (!Number.isSafeInteger(offset))
    check(false, `Invalid offset, expected a long received ${text}`);
  return offset;
}
