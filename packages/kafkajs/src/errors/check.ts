import { KafkaJSNonRetriableError } from "./error-classes.ts";

/** Refuses an argument unless `isRight` is truthy. Programs without types may pass anything. */
export function check(isRight: unknown, message: string): asserts isRight {
  if (!isRight) throw new KafkaJSNonRetriableError(message);
}

/** Refuses the first item that is not right. */
export function checkEach<Item>(
  items: readonly Item[],
  isRight: (item: Item) => unknown,
  message: string | ((item: Item) => string),
): void {
  for (const item of items) {
    if (!isRight(item)) check(false, typeof message === "string" ? message : message(item));
  }
}

/** Refuses all but an array; the message ends with what was found. */
export function checkArray(value: unknown, message: string): void {
  if (!Array.isArray(value)) check(false, `${message} ${String(value)}`);
}

/** A wrong argument as KafkaJS's texts show it, "[object Object]" included. */
export function shown(value: unknown): string {
  return String(value);
}

export function isText(value: unknown): value is string {
  return typeof value === "string";
}

/** An offset that was given as text, number, bigint or a Long. */
export function offsetOf(given: unknown): number {
  const text = String(given);
  const offset = /^\s*-?\d+\s*$/.test(text) ? Number(text) : Number.NaN;
  if (!Number.isSafeInteger(offset))
    check(false, `Invalid offset, expected a long received ${text}`);
  return offset;
}
