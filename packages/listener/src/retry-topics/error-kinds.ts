import { isError } from "@naru/runtime";
import type { ErrorClass } from "../retryable-topic-options.ts";

/** Limits the traversal, because causes can be circular. */
const CAUSES_MAX = 100;

/** Returns whether an error matches one of `kinds`. `traversingCauses` also checks its causes. */
export function isOneOf(
  thrown: unknown,
  kinds: readonly (ErrorClass | string)[],
  traversingCauses: boolean,
): boolean {
  let error = thrown;
  try {
    for (let depth = 0; depth < (traversingCauses ? CAUSES_MAX : 1) && isError(error); depth += 1) {
      const each = error;
      if (kinds.some((kind) => isOfKind(each, kind))) return true;
      error = each.cause;
    }
  } catch {
    // An error whose getters throw matches nothing.
  }
  return false;
}

function isOfKind(error: Error, kind: ErrorClass | string): boolean {
  if (typeof kind !== "string") return error instanceof kind;
  if (error.name === kind) return true;
  let type: unknown = Object.getPrototypeOf(error);
  for (; type !== null; type = Object.getPrototypeOf(type)) {
    if ((type as Error).constructor.name === kind) return true;
  }
  return false;
}
