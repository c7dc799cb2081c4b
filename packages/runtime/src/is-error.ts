// JavaScript can throw any value, including one whose getters or conversions throw. The functions
// in this file run on failure paths, so none of them throws.
import { shorten, shortenMessages } from "./shorten.ts";

/** Limits for text that goes into logs and record headers. */
const NAME_LENGTH_MAX = 256;
const MESSAGE_LENGTH_MAX = 8_192;
const STACK_LENGTH_MAX = 16_384;
/** Limits each message of a reason. */
const REASON_LENGTH_MAX = 1_000;
/** Limits the cause chain, which can be cyclic. */
const CAUSE_COUNT_MAX = 10;

/**
 * Returns whether a value is an error from any realm. Jest runs tests in a realm with its own
 * `Error`, where errors from Node's modules fail `instanceof`.
 */
export function isError(value: unknown): value is Error {
  const tag = tryOrUndefined(() => Object.prototype.toString.call(value));
  return tag === "[object Error]" || tag === "[object DOMException]";
}

/** Returns the `message` of a caught value, or else the value as text. */
export function messageOf(thrown: unknown): string {
  const message = propertyOf(thrown, "message");
  if (typeof message === "string") return message;
  return textOf(message ?? thrown);
}

/** Returns a caught value as an error whose `name` and `message` are strings. */
export function toError(thrown: unknown): Error {
  const name = propertyOf(thrown, "name");
  const hasMessage = typeof propertyOf(thrown, "message") === "string";
  if (isError(thrown) && typeof name === "string" && hasMessage) return thrown;
  const error = new Error(messageOf(thrown), isPrimitive(thrown) ? undefined : { cause: thrown });
  if (typeof name === "string" || typeof name === "number") error.name = String(name);
  return error;
}

/** Describes a caught value in text of bounded length. The stack includes those of its causes. */
export function describeThrown(thrown: unknown): { name: string; message: string; stack: string } {
  const error = toError(thrown);
  const stacks = [stackOf(thrown) ?? stackOf(error) ?? "", ...causeStacksOf(thrown)];
  return {
    name: truncate(textOf(propertyOf(error, "name")), NAME_LENGTH_MAX),
    message: truncate(messageOf(error) || detailsOf(thrown), MESSAGE_LENGTH_MAX),
    stack: truncate(stacks.join("\nCaused by: "), STACK_LENGTH_MAX),
  };
}

/**
 * Returns the reason for a failure as a log shows it: the message, followed by the causes that it
 * does not quote. `fetch` and many ORMs have the actual reason only in `cause`.
 */
export function reasonOf(
  thrown: unknown,
  message = messageOf(thrown) || detailsOf(thrown),
): string {
  const reason = shorten(message, REASON_LENGTH_MAX);
  const causes = causesOf(thrown, reason);
  return causes === "" ? reason : `${reason} (cause: ${causes})`;
}

/** Lists the causes of an error and the parts of an AggregateError, except those in `known`. */
export function causesOf(thrown: unknown, known = ""): string {
  const messages: string[] = [];
  const errors = innerErrorsOf(thrown);

  for (let index = 0; index < Math.min(errors.length, CAUSE_COUNT_MAX); index += 1) {
    const error = errors[index];
    const parts = innerErrorsOf(error);
    const code = parts.length > 0 ? "" : textOf(propertyOf(error, "code") ?? "");
    const text = messageOf(error) || code;
    const message = shorten(text, REASON_LENGTH_MAX);

    if (![known, ...messages].some((each) => each.includes(message))) messages.push(message);
    errors.push(...parts);
  }
  return messages.join("; ");
}

/** Returns the stack traces of an error and its causes, from their first frames on. */
export function framesOf(thrown: unknown): string[] {
  return [stackOf(thrown) ?? "", ...causeStacksOf(thrown)].flatMap((stack) => {
    const start = stack.indexOf("\n    at ");
    return start === -1 ? [] : stack.slice(start);
  });
}

/** Whether a caught value has `retriable: true`, as Naru's own temporary errors do. */
export function isMarkedRetriable(thrown: unknown): boolean {
  return propertyOf(thrown, "retriable") === true;
}

/**
 * Returns whether a value is an error with this `name`. Unlike `instanceof`, this works when one
 * process loads both the CommonJS and the ES module build of a package.
 */
export function isErrorNamed(value: unknown, name: string): value is Error {
  return isError(value) && propertyOf(value, "name") === name;
}

/** A fallback for an empty message, as in Node's AggregateError for a failed connection. */
function detailsOf(thrown: unknown): string {
  const errors = tryOrUndefined(() => (thrown as AggregateError).errors.map(messageOf).join("; "));
  const detail = errors || (propertyOf(thrown, "code") ?? propertyOf(thrown, "cause") ?? "");
  return messageOf(detail);
}

/** Omits a cause without a message, such as a request with its credentials. */
function innerErrorsOf(thrown: unknown): unknown[] {
  const errors = propertyOf(thrown, "errors");
  const parts = tryOrUndefined((): unknown[] =>
    Array.isArray(errors) ? errors.slice(0, CAUSE_COUNT_MAX) : [],
  );
  return [propertyOf(thrown, "cause"), ...(parts ?? [])].filter(
    (each) => typeof each === "string" || typeof propertyOf(each, "message") === "string",
  );
}

function causeStacksOf(thrown: unknown): string[] {
  const stacks: string[] = [];
  let cause = propertyOf(thrown, "cause");
  for (; stacks.length < CAUSE_COUNT_MAX && isError(cause); cause = propertyOf(cause, "cause"))
    stacks.push(stackOf(cause) ?? truncate(messageOf(cause), MESSAGE_LENGTH_MAX));
  return stacks;
}

/** A long message must not displace the frames and the causes. */
function stackOf(thrown: unknown): string | undefined {
  const stack = propertyOf(thrown, "stack");
  if (typeof stack !== "string") return undefined;
  if (stack.length <= MESSAGE_LENGTH_MAX) return stack;
  return truncate(shortenMessages(stack, REASON_LENGTH_MAX), STACK_LENGTH_MAX);
}

function textOf(value: unknown): string {
  const text = tryOrUndefined(() => String(value));
  if (text !== undefined && !text.includes("[object Object]")) return text;
  if (typeof value === "string") return value;
  const json = tryOrUndefined(() => JSON.stringify(value));
  return (
    json ??
    tryOrUndefined(() => `an object with the keys ${Object.keys(value!).join(", ")}`) ??
    "an unreadable object"
  );
}

function truncate(text: string, lengthMax: number): string {
  return text.length <= lengthMax ? text : `${text.slice(0, lengthMax - 3)}...`;
}

function isPrimitive(value: unknown): boolean {
  return Object(value) !== value;
}

function propertyOf(value: unknown, name: string): unknown {
  return tryOrUndefined(() => (value as Record<string, unknown> | null | undefined)?.[name]);
}

function tryOrUndefined<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
