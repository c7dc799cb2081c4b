import { KafkaJSNonRetriableError } from "./error-classes.ts";

/** Throws unless `isRight` is truthy. Untyped callers can pass any value as an argument. */
export function check(isRight: unknown, message: string): asserts isRight {
  if (!isRight) throw new KafkaJSNonRetriableError(message);
}

/** Throws for the first invalid item. */
export function checkEach<Item>(
  items: readonly Item[],
  isRight: (item: Item) => unknown,
  message: string | ((item: Item) => string),
): void {
  for (const item of items) {
    if (!isRight(item)) check(false, typeof message === "string" ? message : message(item));
  }
}

/** Throws unless the value is an array. The value is appended to the message. */
export function checkArray(value: unknown, message: string): void {
  if (!Array.isArray(value)) check(false, `${message} ${String(value)}`);
}

/** Formats an invalid argument as KafkaJS's messages do, including "[object Object]". */
export function shown(value: unknown): string {
  return String(value);
}

export function isText(value: unknown): value is string {
  return typeof value === "string";
}

/** Parses an offset given as a string, number, bigint or Long. */
export function offsetOf(given: unknown): number {
  const text = String(given);
  const offset = /^\s*-?\d+\s*$/.test(text) ? Number(text) : Number.NaN;
  if (!Number.isSafeInteger(offset))
    check(false, `Invalid offset, expected a long received ${text}`);
  return offset;
}
