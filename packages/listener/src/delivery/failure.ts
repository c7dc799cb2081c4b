import { describeThrown } from "@naru/runtime";
import type { Failure } from "./delivery.ts";

const DETAILS_LENGTH_MAX = 2_000;

/** Converts a thrown value to a Failure. Causes are appended to the stack trace, as in Java. */
export function failureOf(thrown: unknown): Failure {
  const failure = describeThrown(thrown);
  const details = validationMessagesOf(thrown).join("; ").slice(0, DETAILS_LENGTH_MAX);

  return failure.message.includes(details)
    ? failure
    : { ...failure, message: `${failure.message}: ${details}` };
}

/** NestJS's validation pipes name the invalid fields only in the response of their exception. */
function validationMessagesOf(thrown: unknown): string[] {
  try {
    const messages = (thrown as { getResponse?(): { message?: unknown } }).getResponse?.().message;
    return Array.isArray(messages) ? messages.filter((each) => typeof each === "string") : [];
  } catch {
    // A handler can throw any value, including one whose getters throw.
    return [];
  }
}
